import { escapeGlob } from '../terminal/quote.ts';
import { type Advice, runAt } from './advice.ts';
import { masterIsHealthy, otherNodesAreUp } from './preconditions.ts';
import { monitoringSentinels, type NodeSnapshot, type Snapshot } from '../snapshot/snapshot.ts';

/** Long enough for a sentinel to rediscover the other sentinels and the replicas. */
const resetIntervalMs = 30_000;

/** Sentinel keeps counting a replica that was removed, or has moved to another address. */
export const unlistedReplicaHint: string = `Allow SENTINEL REPLICAS if it is denied. If that replica was removed or has moved, run SENTINEL RESET on one sentinel at a time, ${resetIntervalMs / 1000} s apart, while all other nodes are up`;

/**
 * Advice to run `SENTINEL RESET`, which drops decommissioned servers from a sentinel's lists. The sentinels are reset
 * one at a time, so that a failover stays possible.
 */
export function resetSentinels(
  text: string,
  snapshot: Snapshot,
  question?: string,
  removed: readonly NodeSnapshot[] = [],
): Advice {
  const resets = runAt(monitoringSentinels(snapshot), ['SENTINEL', 'RESET', escapeGlob(snapshot.name)]);
  return {
    text,
    question,
    commands: resets.map((command, i) => (i === 0 ? command : { ...command, afterMs: resetIntervalMs })),
    preconditions: [masterIsHealthy, otherNodesAreUp(removed)],
  };
}
