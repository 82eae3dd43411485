import type { Socket } from 'node:net';
import { HoldableSocketWriter } from '@switchmaster/core/adapter';
import { isMended } from './mended.ts';

/** Keeps the commands of one connection during a hold. */
export type Writes = Pick<HoldableSocketWriter, 'socket' | 'hold' | 'release'> &
  Partial<Pick<HoldableSocketWriter, 'slowestMs' | 'waiting'>>;

/**
 * Held commands wait in {@link HoldableSocketWriter}, whatever the options.
 *
 * There is one exception. A client whose class a bundler has hidden cannot be mended. With `autoResendUnfulfilledCommands: false`
 * it would forget the held commands at a move. Its socket refuses writes, so that ioredis queues them for the next connection.
 */
export function writesOf(
  socket: Socket,
  options: { readonly autoResendUnfulfilledCommands?: boolean | undefined },
  reconnect: () => void,
): Writes {
  if (isMended(options) || options.autoResendUnfulfilledCommands !== false)
    return new HoldableSocketWriter(socket);
  return {
    socket,
    hold: () => void Object.defineProperty(socket, 'writable', { value: false }),
    release: reconnect,
  };
}
