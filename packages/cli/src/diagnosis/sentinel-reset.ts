import { escapeGlob } from '../terminal/quote.ts';
import { type Advice, runAt } from './advice.ts';
import { masterIsHealthy } from './preconditions.ts';
import { isQueryable, monitoringSentinels, type NodeSnapshot, type Snapshot } from '../snapshot/snapshot.ts';
import { isDetached } from '../snapshot/upstream.ts';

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
  const blocker = resetBlocker(snapshot, removed);
  return {
    text,
    question,
    commands: resets.map((command, i) => (i === 0 ? command : { ...command, afterMs: resetIntervalMs })),
    // Another node's fault rules out only the reset. The text may offer a restart instead.
    preconditions: [() => masterIsHealthy(snapshot) ?? (blocker && `${text} ${blocker}`)],
  };
}

/**
 * After `SENTINEL RESET`, a sentinel knows only the replicas that the master lists. It never demotes or reconfigures any
 * other node, such as an old master that restarts later.
 */
function resetBlocker(snapshot: Snapshot, removed: readonly NodeSnapshot[]): string | undefined {
  const others = snapshot.nodes.filter((node) => !removed.includes(node));
  const step = !others.every(isQueryable)
    ? 'bring back the other nodes that are down'
    : others.some((node) => isDetached(snapshot, node)) && 'connect the other nodes to the master';
  return step ? `Before SENTINEL RESET, ${step}, or the sentinels would forget them too.` : undefined;
}
