import { addressKey } from '@switchmaster/core/internal';
import type { Precondition } from './advice.ts';
import { isFailingOver, masterState } from '../snapshot/master-state.ts';
import { stuckLeaderFirst } from './recovery/stuck-leader.ts';
import { isMasterOutdated } from '../snapshot/replication-history.ts';
import { monitoringSentinels } from '../snapshot/snapshot.ts';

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
