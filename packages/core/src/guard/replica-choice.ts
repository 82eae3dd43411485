import { addressKey } from '../address.ts';
import { compareReplicas, replicaExclusion, type ReplicaRank } from '../replica-selection.ts';
import { deferToSentinels, wait, type Decision } from './types.ts';
import { isFresh, freshReports } from './preconditions.ts';
import type { Outage } from './outage.ts';
import type { ListedReplica, ReplicaState, SentinelState } from './queries.ts';

interface Candidate {
  readonly actual: ReplicaRank;
  /**
   * The ranks (priority, offset, run ID) that the sentinel may use for this replica: from its cached `INFO`, or from a
   * new reply.
   */
  readonly possibleRanks: readonly ReplicaRank[];
  /**
   * Whether the sentinel's cached `INFO` may be too old. Once the master is down, Sentinel skips replicas whose `INFO`
   * is older than 5 s.
   */
  readonly mayBeSkipped: boolean;
}

/**
 * Checks that a failover led by this sentinel would promote the replica with the highest replication offset. Returns
 * `undefined` if so, and otherwise a decision to wait or to defer to the sentinels. A replica with less data is
 * acceptable if it has a lower `replica-priority` value, because Sentinel prefers lower values.
 */
export function checkReplicaChoice(outage: Outage, reply: SentinelState, now: number): Decision | undefined {
  const eligible = reply.replicas.filter((entry) => !replicaExclusion(entry, reply));
  if (eligible.length === 0) return deferToSentinels('no-replica');
  const freshReplicas = new Map([...outage.replicas].filter(([, replica]) => isFresh(replica, now)));
  if (reply.hidden > 0 || eligible.some((entry) => !freshReplicas.has(keyOf(entry))))
    return deferToSentinels('replica-unseen');
  if (hasUnreachableCandidate(outage, freshReplicas, now)) return deferToSentinels('replica-unseen');
  const candidates = eligible.flatMap((entry) => toCandidate(entry, freshReplicas.get(keyOf(entry))));
  if (!candidates.some(({ actual }) => actual.offset !== noDataOffset)) return deferToSentinels('no-replica');
  const promotable = [...freshReplicas.values()]
    .map((replica) => rankOf(replica, '', noDataOffset))
    .filter(isPromotable);
  const promotesBest = candidates
    .filter((entry) => mayBeSelected(entry, candidates))
    .every(({ actual }) =>
      promotable.every((entry) => entry.priority > actual.priority || entry.offset <= actual.offset),
    );
  if (promotesBest) return undefined;
  const oldest = Math.max(...eligible.map(({ infoAgeMs }) => infoAgeMs));
  return oldest < infoPeriodMs
    ? wait('replica-behind', reply.at + infoPeriodMs - oldest)
    : deferToSentinels('replica-behind');
}

/** How often a sentinel polls its replicas' `INFO` while the master is up. */
const infoPeriodMs = 10_000;

const keyOf = ({ address }: ListedReplica): string => addressKey(address);

/** Whether a sentinel can reach a replica that the guard cannot. That replica may have the most data. */
function hasUnreachableCandidate(
  outage: Outage,
  freshReplicas: ReadonlyMap<string, ReplicaState>,
  now: number,
): boolean {
  const listed = freshReports(outage, now).flatMap(([, { reply }]) => reply.replicas);
  return listed.some((entry) => entry.isUp && entry.priority !== 0 && !freshReplicas.has(keyOf(entry)));
}

/**
 * A sentinel requests `INFO` from all replicas when it starts a failover, and selects one about 100 ms later. Replies
 * may not have arrived by then, so the sentinel can rank each replica by either the cached or the new `INFO`.
 */
function toCandidate(listed: ListedReplica, replica: ReplicaState | undefined): Candidate[] {
  if (replica === undefined) return [];
  const possibleRanks = [listed, rankOf(replica, listed.runId, reportedNoDataOffset)].filter(isPromotable);
  const actual = rankOf(replica, listed.runId, noDataOffset);
  return possibleRanks.length > 0 ? [{ actual, possibleRanks, mayBeSkipped: listed.infoAgeMs > 4000 }] : [];
}

/** The offset used here for a replica without data, so that it ranks below all others. */
const noDataOffset = -1;
/** The offset that a replica without data reports to the sentinels. */
const reportedNoDataOffset = 1;

function rankOf({ priority, offset }: ReplicaState, runId: string, fallbackOffset: number): ReplicaRank {
  return { priority, offset: offset ?? fallbackOffset, runId };
}

const isPromotable = ({ priority }: ReplicaRank): boolean => priority !== 0;

function mayBeSelected(entry: Candidate, all: readonly Candidate[]): boolean {
  return entry.possibleRanks.some((rank) =>
    all.every(
      (other) =>
        other === entry ||
        other.mayBeSkipped ||
        other.possibleRanks.some((otherRank) => compareReplicas(rank, otherRank) < 0),
    ),
  );
}
