import { getEventListeners } from 'node:events';
import { optionsOf, type Client } from './internals.ts';
import { outsideTransaction } from './reconnect/transactions.ts';

/** Emits an event on the client. An error without a listener is printed. */
export type Emit = (event: 'error' | 'connect' | 'ready', error?: Error) => void;

/**
 * Whether a client must reconnect when its stream moves. With `autoResubscribe: false`, an application subscribes on
 * `ready` and expects a new connection then. In RESP2, one that is still subscribed would reject the rest of its setup.
 */
export function needsNewConnection(client: Client): boolean {
  const { condition, commandQueue } = client;
  if (optionsOf(client).autoResubscribe || condition?.protocol === 3) return false;
  const listens = (event: string): boolean => getEventListeners(client as never, event).length > 0;
  if (!listens('ready') && !listens('connect')) return false;
  const isSubscribing = commandQueue.toArray().some(({ command }) => /^[ps]?subscribe$/i.test(command.name));
  return Boolean(condition?.subscriber) || isSubscribing;
}

/**
 * Emits `connect` and `ready`, on which applications redo their connection setup. They wait for the end of an open
 * transaction, which the setup commands would join.
 */
export function emitReady(client: Client | undefined, emit: Emit): void {
  // A client in its handshake is about to emit `ready` itself.
  if (client?.status === 'connect') return;
  const stream = client?.stream;
  outsideTransaction(client ?? {}, () => {
    if (client?.stream !== stream || stream?.writable === false) return;
    emit('connect');
    emit('ready');
  });
}
