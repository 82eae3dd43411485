import { addressKey } from '@switchmaster/core/internal';
import type { Precondition } from './advice.ts';
import { isFailingOver, masterState } from '../snapshot/master-state.ts';
import { stuckLeaderFirst } from './recovery/stuck-leader.ts';
import { isMasterOutdated } from '../snapshot/replication-history.ts';
import { isQueryable, monitoringSentinels, type NodeSnapshot } from '../snapshot/snapshot.ts';
import { isDetached } from '../snapshot/upstream.ts';

/** The precondition of most advice: a change during an outage may prolong it. */
export const masterIsHealthy: Precondition = (snapshot) => {
  if (isFailingOver(snapshot))
    return stuckLeaderFirst(snapshot) ?? 'Wait until the failover has finished, then run the doctor again.';
  if (isMasterOutdated(snapshot))
    return 'Change nothing while only the replicas may have the newest data. See the rule replica-link first.';
  const state = masterState(snapshot);
  if (state === 'healthy') return undefined;
  return state === 'unknown'
    ? 'Run the doctor from a host that can query the master first.'
    : 'Do not change this during the outage. Run the doctor again afterwards.';
};

/** The precondition of `REPLICAOF`, which deletes a node's data: it must be certain which node is the master. */
export const sentinelsAgree: Precondition = (snapshot) => {
  const reported = monitoringSentinels(snapshot).flatMap(({ masterAddress }) => masterAddress ?? []);
  return new Set(reported.map(addressKey)).size > 1
    ? (stuckLeaderFirst(snapshot) ??
        'Wait until all sentinels report the same master, then run the doctor again.')
    : undefined;
};

/**
 * The precondition of `SENTINEL RESET`, after which a sentinel knows only the replicas that the master lists. It never
 * demotes or reconfigures any other node, such as an old master that restarts later.
 */
export function otherNodesAreUp(removed: readonly NodeSnapshot[]): Precondition {
  return (snapshot) => {
    const others = snapshot.nodes.filter((node) => !removed.includes(node));
    const step = !others.every(isQueryable)
      ? 'bring back the other nodes that are down'
      : others.some((node) => isDetached(snapshot, node)) && 'connect the other nodes to the master';
    if (!step) return undefined;
    return stuckLeaderFirst(snapshot) ?? `First ${step}, or the sentinels would forget them too.`;
  };
}
