import type { Socket } from 'node:net';
import type { RespConnection } from '../wire/resp-connection.ts';
import type { DialContext } from './dial-context.ts';

/*
 * Before a reader moves, it connects only to find the best node. If that node is slow, the move itself continues on the
 * same socket, and saves a handshake.
 */

const releases = new WeakMap<Socket, () => void>();

/** Prepares a socket that was detached from `connection` for {@link releaseUnused}. */
export function allowRelease(socket: Socket, connection: RespConnection, context: DialContext): void {
  if (!connection.isServerSlow) return;
  releases.set(socket, () => {
    context.untrackSocket(socket);
    connection.takeBack();
  });
}

/** Gives up a reader's socket on which nothing was sent. */
export function releaseUnused(socket: Socket): void {
  const release = releases.get(socket);
  releases.delete(socket);
  if (release) release();
  else socket.destroy();
}
