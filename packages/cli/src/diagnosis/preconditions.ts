import { addressKey } from '@switchmaster/core/internal';
import type { Precondition } from './advice.ts';
import { isFailingOver, masterState } from '../snapshot/master-state.ts';
import { stuckLeaderFirst } from './recovery/stuck-leader.ts';
import { isMasterOutdated } from '../snapshot/replication-history.ts';
import { isQueryable, monitoringSentinels, type NodeSnapshot } from '../snapshot/snapshot.ts';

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
 * The precondition of `SENTINEL RESET`, which removes every node that is down from the sentinel's list. If such a node
 * is an old master and restarts later, the sentinels never demote it.
 */
export function otherNodesAreUp(removed: readonly NodeSnapshot[]): Precondition {
  return (snapshot) =>
    snapshot.nodes.every((node) => removed.includes(node) || isQueryable(node))
      ? undefined
      : (stuckLeaderFirst(snapshot) ??
        'First bring back the other nodes that are down, or the sentinels would forget them too.');
}
