import { now } from '../clock.ts';
import { shared } from '../cross-copy.ts';
import { mainConnection, type Engine } from '../engine/state.ts';
import type { Resolver } from '../resolver/types.ts';

/** For each open durable stream of a resolver, a function that returns its {@link replicaWaitMs}. */
const waits = shared('replica-waits', () => new WeakMap<Resolver, Set<() => number>>());

/** For how long the oldest write of the resolver's durable clients has run without a confirmation. 0 if there is none. */
export function replicaWaitMs(resolver: Resolver): number {
  return [...(waits.get(resolver) ?? [])].reduce((longest, waitMs) => Math.max(longest, waitMs()), 0);
}

/** Includes a durable stream in {@link replicaWaitMs}. Returns a function that ends this. */
export function trackReplicaWaits(resolver: Resolver, engine: Engine): () => void {
  const waitMs = (): number => {
    const reply = mainConnection(engine)?.reader.messages.peek();
    return reply?.exchange?.durable?.confirmation.status === 'pending' ? now() - reply.readAt : 0;
  };
  const all = waits.getOrInsert(resolver, new Set()).add(waitMs);
  return () => void all.delete(waitMs);
}
