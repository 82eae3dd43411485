import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';

/** Where Node.js keeps the system's connection of a socket. It is not documented, so the proxy also works without it. */
const key = '_handle';

/**
 * Takes the connection away from the socket. Destroying the socket no longer closes the connection. `undefined` with TLS,
 * where the bytes have to go through the socket.
 */
export function takeHandle(socket: Socket & { [key]?: object | null }): object | undefined {
  const handle = socket instanceof TLSSocket ? undefined : (socket[key] ?? undefined);
  if (handle) socket[key] = null;
  return handle;
}
