import type { Socket } from 'node:net';

/** Closes a socket with a TCP reset. */
export function reset(socket: Socket): void {
  // A reset fails while the FIN is being sent, and Node.js would then leak the handle.
  if (socket.writableEnded && !socket.writableFinished) socket.destroy();
  else socket.resetAndDestroy();
}
