import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';

/** Where Node.js keeps the system's connection of a socket. It is not documented, so the proxy also works without it. */
const key = '_handle';

interface Handle {
  /** The file descriptor. Negative on Windows. */
  readonly fd?: number;
}

type WithHandle = Socket & { [key]?: Handle | null };

/** `undefined` with TLS, where the bytes have to go through the socket. */
export function handleOf(socket: WithHandle): Handle | undefined {
  return socket instanceof TLSSocket ? undefined : (socket[key] ?? undefined);
}

/** Takes the connection away from the socket. Destroying the socket no longer closes the connection. */
export function takeHandle(socket: WithHandle): Handle | undefined {
  const handle = handleOf(socket);
  if (handle) socket[key] = null;
  return handle;
}
