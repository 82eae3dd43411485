import type { NodeAddress } from '@switchmaster/core';
import type { SocketOptions } from '../options.ts';

/**
 * What an application finds in `client.options.socket`. It may pass that to node-redis' own `createClient()`. With the
 * socket's real options, that client would take this one's connection. With these, it fails to connect.
 */
export function visibleSocketOptions(options: SocketOptions, server: NodeAddress): object {
  const visible = { ...options, lookup };
  // Not enumerable, so that a switchmaster client with a copy of these options still reconnects.
  if (options.reconnectStrategy === undefined)
    Object.defineProperty(visible, 'reconnectStrategy', { value: false, writable: true, enumerable: false });
  return Object.defineProperties(visible, {
    host: { get: () => server.host, enumerable: false },
    port: { get: () => server.port, enumerable: false },
  });
}

function lookup(_host: string, _options: unknown, done: (error: Error) => void): void {
  done(new Error('These options were copied from a switchmaster client. Use client.duplicate() instead.'));
}
