import { queueOf } from '../internals.ts';
import { invoke } from '../library.ts';
import type { Backend } from './backend.ts';

/** The listeners of each channel, by the type of subscription. */
type Listeners = Readonly<Record<string, ReadonlyMap<string, unknown>>>;

/** The private methods with which `createMultiDbSentinel()` takes its subscriptions to another deployment. */
export function transferMethods(backend: Backend): object {
  return {
    _extractPubSubListeners(): unknown {
      const subscriber = backend.connections.takeSubscriber();
      const listeners = subscriber && queueOf(subscriber)?.removeAllPubSubListeners?.();
      subscriber?.destroy();
      return listeners ?? { CHANNELS: new Map(), PATTERNS: new Map(), SHARDED: new Map() };
    },
    async _adoptPubSubListeners(listeners: Listeners): Promise<void> {
      const used = Object.entries(listeners).filter(([, channels]) => channels.size > 0);
      if (used.length === 0 || !backend.isOpen) return;
      // Do not wait for the connection. The client must keep the listeners, however long it takes to connect.
      const { client } = backend.connections.subscriber(false);
      try {
        await Promise.all(used.map((args) => invoke(client, 'extendPubSubListeners', args)));
      } catch (error) {
        // A closed client has passed its listeners on in another switch.
        if (client.isOpen) throw error;
      }
    },
  };
}
