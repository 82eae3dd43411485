import { now } from '../clock.ts';
import { shared } from '../cross-copy.ts';
import { isBlocked } from '../engine/connection.ts';
import { mainConnection, type Engine } from '../engine/state.ts';
import { defaultDurableTimeoutMs } from '../options/client.ts';
import type { Resolver } from '../resolver/types.ts';

/** A shorter wait is usual for a replica that is far away. */
const noticeableWaitMs = 500;

/** Only the next write shows that the replicas are back, and an instance that is reported as unready may get none. */
const rejectionRememberedMs = 10_000;

/** The engines of each resolver's open durable streams. */
const durableEngines = shared('durable-engines', () => new WeakMap<Resolver, Set<Engine>>());

/** Includes a durable stream in the functions below. Returns a function that ends this. */
export function trackReplicaWaits(resolver: Resolver, engine: Engine): () => void {
  const all = durableEngines.getOrInsert(resolver, new Set()).add(engine);
  return () => void all.delete(engine);
}

/** For how long the resolver's durable clients with a long timeout, or none, have been waiting for replicas. The others soon get an error. */
export function replicaWaitMs(resolver: Resolver): number {
  const counted = enginesOf(resolver).filter(
    ({ options }) => (options.durable?.timeoutMs ?? 0) > defaultDurableTimeoutMs,
  );
  return counted.reduce((longest, engine) => Math.max(longest, waitMsOf(engine)), 0);
}

/** Says why the writes of one of the resolver's durable clients wait, or have just been rejected. */
export function describeReplicaShortage(resolver: Resolver): string | undefined {
  for (const engine of enginesOf(resolver)) {
    const { reason = 'too few replicas confirm writes', rejectedAt = -Infinity } = engine.shortage ?? {};
    if (now() - rejectedAt < rejectionRememberedMs) return `durable writes are rejected: ${reason}`;
    if (waitMsOf(engine) >= noticeableWaitMs) return `durable writes are waiting: ${reason}`;
  }
  return undefined;
}

function enginesOf(resolver: Resolver): Engine[] {
  return [...(durableEngines.get(resolver) ?? [])];
}

function waitMsOf(engine: Engine): number {
  const main = mainConnection(engine);
  // A check behind a blocking read has not begun.
  if (main?.durability.kind === 'checking') return isBlocked(main) ? 0 : now() - main.durability.since;
  const reply = main?.reader.messages.peek();
  return reply?.exchange?.durable?.confirmation.status === 'pending' ? now() - reply.readAt : 0;
}
