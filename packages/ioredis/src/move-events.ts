import { getEventListeners } from 'node:events';
import { optionsOf, type Client } from './internals.ts';
import { outsideTransaction } from './reconnect/transactions.ts';

/** Emits an event on the client. An error without a listener is printed. */
export type Emit = (event: 'error' | 'connect' | 'ready', error?: Error) => void;

const invalidationChannel = '__redis__:invalidate';

/** Whether a client must reconnect when its stream moves. */
export function needsNewConnection(client: Client): boolean {
  return receivesInvalidations(client) || resubscribesOnReady(client);
}

/**
 * `CLIENT TRACKING … REDIRECT` names the ID of this connection, which does not exist on the new master. An application
 * drops its local cache, and sets tracking up again, only when it sees the connection close.
 */
function receivesInvalidations({ condition, commandQueue }: Client): boolean {
  const subscribed = condition?.subscriber ? condition.subscriber.channels('subscribe') : [];
  const pending = commandQueue
    .toArray()
    .flatMap(({ command }) => (command.name.toLowerCase() === 'subscribe' ? command.args : []));
  return [...subscribed, ...pending].some((channel) => String(channel) === invalidationChannel);
}

/**
 * With `autoResubscribe: false`, an application subscribes on `ready` and expects a new connection then. In RESP2, one
 * that is still subscribed would reject the rest of its setup.
 */
export function resubscribesOnReady(client: Client): boolean {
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
