import type { Client } from '../internals.ts';

/** Not part of `Client`, because ioredis declares the method as private. */
export interface CheckingClient extends Client {
  /** Sends `INFO` until the server has loaded its data. */
  _readyCheck(callback: () => void): void;
}

/** The connection of each ready check. ioredis passes the same callback when it repeats a check. */
const connections = new WeakMap<object, Client['stream']>();

/**
 * Whether a repeated ready check belongs to a connection that has closed. While a server loads its data, ioredis repeats
 * `INFO` on a timer that it never cancels. On the next connection, that could run inside the application's transaction.
 */
export function isStaleReadyCheck({ stream }: Client, callback: object): boolean {
  const connection = connections.get(callback);
  if (connection) return connection !== stream || !stream.writable;
  connections.set(callback, stream);
  return false;
}
