import { escapeGlob } from '../quote.ts';
import { type Advice, runAt } from './advice.ts';
import { otherNodesAreUp, masterIsHealthy } from './outage.ts';
import { type NodeSnapshot, type Snapshot, monitoringSentinels } from './snapshot.ts';

/** In this time a sentinel learns of the others and of the replicas again. */
const resetIntervalMs = 30_000;

/** Has the sentinels forget removed servers. They are reset one by one, since each needs the others meanwhile. */
export function resetSentinels(
  text: string,
  snapshot: Snapshot,
  question: string,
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
