import type { Socket } from 'node:net';
import { HoldableSocketWriter } from '@switchmaster/core/adapter';
import type { Command } from './command.ts';
import { connectorOf } from './connector.ts';
import type { Connecting } from './handshake.ts';
import { queuedOffline } from './offline-queue.ts';

/** The parts of a client that `QUIT` needs. */
export interface Quitting extends Connecting {
  disconnect(reconnect?: boolean): void;
  ping(): Promise<unknown>;
}

/** The clients whose `QUIT` has no answer yet. */
const quitting = new WeakSet<Quitting>();

/**
 * `QUIT` runs after all earlier commands, even if they run on the next master. A held client without unanswered commands ends
 * at once, as ioredis does without a connection.
 */
export function quit(client: Quitting, command: Command, send: () => unknown): unknown {
  const writes = client.status === 'ready' ? HoldableSocketWriter.of(client.stream) : undefined;
  if (writes?.isHeldIdle && queuedOffline(client).length === 0) {
    client.disconnect();
    command.resolve(Buffer.from('OK'));
    return command.promise;
  }
  // ioredis keeps `QUIT` only behind another command.
  if (waitsForNextMaster(client)) client.ping().catch(() => {});
  if (writes) outlastMove(client, command, writes.socket);
  return send();
}

function waitsForNextMaster(client: Quitting): boolean {
  const connector = connectorOf(client);
  if (client.status === 'ready') return Boolean(connector?.isLeaving && client.commandQueue.length);
  return Boolean(connector?.isMoving && client.prevCommandQueue?.length);
}

/** A client that is disconnected ends with its connection, even at a move. */
export function forgetQuit(client: Quitting): void {
  quitting.delete(client);
}

/** ioredis ends when the connection closes on which it wrote `QUIT`. After a move it has to reconnect and write `QUIT` again. */
function outlastMove(client: Quitting, command: Command, socket: Socket): void {
  const forget = (): void => forgetQuit(client);
  quitting.add(client);
  command.promise.then(forget, forget);
  socket.prependOnceListener('close', () => {
    if (quitting.has(client) && connectorOf(client)?.isLeaving) Reflect.set(client, 'manuallyClosing', false);
  });
}
