import { warn } from '@switchmaster/core/internal';

/** Receives changes of a client's connection state. */
export interface ConnectionListener {
  /** The socket is open. The client becomes ready after its handshake. */
  connected(): void;
  ready(): void;
  lost(): void;
  error(error?: unknown): void;
}

type Listeners = Set<ConnectionListener>;

interface Emitter<Event extends string> {
  on(event: Event | 'connect' | 'ready' | 'error', listener: (error?: unknown) => void): unknown;
}

/** Stores that share a client also share its event listeners, which avoids `MaxListenersExceededWarning`. */
const listenersByClient = new WeakMap<object, Listeners>();
const leakThreshold = 500;
const reportedClients = new WeakSet<object>();

/** Subscribes `listener` to the client's connection state, and returns a function that unsubscribes it. */
export function listen<Event extends string>(
  client: Emitter<Event>,
  lostEvents: readonly Event[],
  listener: ConnectionListener,
): () => void {
  const listeners = listenersByClient.get(client) ?? attach(client, lostEvents);
  // Copied, so that subscribing the same listener twice creates two subscriptions.
  const member: ConnectionListener = { ...listener };
  listeners.add(member);
  if (listeners.size >= leakThreshold && !reportedClients.has(client)) {
    reportedClients.add(client);
    const message = `Possible memory leak: ${leakThreshold} cache stores use one Redis client. Create a store once instead of per request, or call its disconnect().`;
    warn('SWITCHMASTER_CACHE_STORE_LEAK', message);
  }
  return () => listeners.delete(member);
}

function attach<Event extends string>(client: Emitter<Event>, lostEvents: readonly Event[]): Listeners {
  const listeners: Listeners = new Set();
  listenersByClient.set(client, listeners);
  const notify = (method: keyof ConnectionListener) => (error?: unknown) => {
    for (const listener of [...listeners]) listener[method](error);
  };
  client.on('connect', notify('connected'));
  client.on('ready', notify('ready'));
  for (const event of lostEvents) client.on(event, notify('lost'));
  // An `error` event without a listener would also crash the process.
  client.on('error', notify('error'));
  return listeners;
}
