import { sameAddress, type NodeAddress } from '../address.ts';
import { majorityOf, type SentinelViews } from '../topology/consensus.ts';
import { inLeaderOrder, type LeaderCandidate } from './leader-choice.ts';
import type { Liveness, SentinelState } from './queries.ts';
import { bytesAhead, type InfoFields } from './restarted-master.ts';

/** The `INFO` of a promoted replica, and of the other replicas. */
export interface PromotionInfo {
  readonly promoted: InfoFields;
  readonly others: readonly InfoFields[];
}

/**
 * Whether the other replicas may follow the promoted one before Sentinel tells them to. A live master keeps its
 * replicas, because it needs them if the promotion is undone. A replica with more data would have to discard it.
 */
export function mayRepoint(oldMaster: Liveness, { promoted, others }: PromotionInfo): boolean {
  const needsReplicas = promoted.get('role') === 'master' && promoted.has('min_slaves_good_slaves');
  const canContinue = (replica: InfoFields): boolean =>
    replica.get('master_link_status') === 'down' && (bytesAhead(promoted, replica) ?? Infinity) <= 0;
  return oldMaster === 'refused' && needsReplicas && others.every(canContinue);
}

/** Whether every replica has the promoted one's writes, so that it does not matter which of them Sentinel selects. */
export function allFollow({ promoted, others }: PromotionInfo): boolean {
  const follows = (replica: InfoFields): boolean =>
    replica.get('master_link_status') === 'up' &&
    replica.get('master_replid') === promoted.get('master_replid');
  return promoted.get('role') === 'master' && others.length > 0 && others.every(follows);
}

export interface Election extends LeaderCandidate {
  readonly epoch: number;
  readonly votesNeeded: number;
}

/** The election that replaces a lost leader. `undefined` if a sentinel knows of a failover, or too few have replied. */
export function replacementElection(
  oldMaster: NodeAddress,
  sentinels: SentinelViews,
  replies: ReadonlyMap<string, SentinelState>,
): Election | undefined {
  const states = [...replies.values()];
  const isUnaware = states.every(
    ({ master, isFailingOver }) => master && sameAddress(master, oldMaster) && !isFailingOver,
  );
  const votesNeeded = Math.max(...states.flatMap(({ known, quorum }) => [majorityOf(known), quorum]));
  const [key, view] =
    inLeaderOrder(oldMaster, sentinels).find(([one]) => replies.get(one)?.isTilted === false) ?? [];
  if (!isUnaware || states.length < votesNeeded || key === undefined || view?.id === undefined)
    return undefined;
  // The lost leader used the epoch after its election. The new failover must win if that leader returns.
  const epoch = Math.max(...states.flatMap(({ vote, configEpoch }) => [vote?.epoch ?? 0, configEpoch])) + 2;
  return { key, id: view.id, epoch, votesNeeded };
}
