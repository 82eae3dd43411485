import { queueOf } from '../internals.ts';
import { invoke } from '../library.ts';
import { missingMemberError } from '../private-members.ts';
import type { Backend } from './backend.ts';

/** The listeners of each channel, by the type of subscription. */
type Listeners = Readonly<Record<string, ReadonlyMap<string, unknown>>>;

/** The private methods with which `createMultiDbSentinel()` takes its subscriptions to another deployment. */
export function transferMethods(backend: Backend): object {
  return {
    _extractPubSubListeners(): unknown {
      const { connections } = backend;
      if (!connections.currentSubscriber)
        return { CHANNELS: new Map(), PATTERNS: new Map(), SHARDED: new Map() };
      const queue = queueOf(connections.currentSubscriber.client);
      if (!queue?.removeAllPubSubListeners) throw missingMemberError('queue', 'removeAllPubSubListeners');
      const subscriber = connections.takeSubscriber();
      const listeners = queue.removeAllPubSubListeners();
      subscriber?.destroy();
      return listeners;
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
