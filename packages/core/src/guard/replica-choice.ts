import { addressKey } from '../address.ts';
import { compareReplicas, replicaExclusion, type ReplicaRank } from '../replica-selection.ts';
import { leave, wait, type Decision } from './types.ts';
import { isFresh, freshReports } from './preconditions.ts';
import type { Outage } from './outage.ts';
import type { ListedReplica, ReplicaState, SentinelState } from './queries.ts';

interface Candidate {
  readonly actual: ReplicaRank;
  /** The ranks that the sentinel may have for this replica when it chooses. */
  readonly possibleRanks: readonly ReplicaRank[];
  /** Whether the sentinel may skip this replica: once the master is down, `INFO` must be at most 5 s old. */
  readonly mayBeSkipped: boolean;
}

/**
 * Returns a decision unless this sentinel would promote the replica with the most data. As in Sentinel, a lower
 * `replica-priority` wins over more data.
 */
export function checkReplicaChoice(outage: Outage, reply: SentinelState, now: number): Decision | undefined {
  const eligible = reply.replicas.filter((one) => !replicaExclusion(one, reply));
  if (eligible.length === 0) return leave('no-replica');
  const freshReplicas = new Map([...outage.replicas].filter(([, replica]) => isFresh(replica, now)));
  if (reply.hidden > 0 || eligible.some((one) => !freshReplicas.has(keyOf(one))))
    return leave('replica-unseen');
  if (hasUnreachableCandidate(outage, freshReplicas, now)) return leave('replica-unseen');
  const candidates = eligible.flatMap((one) => toCandidate(one, freshReplicas.get(keyOf(one))));
  if (!candidates.some(({ actual }) => actual.offset !== noDataOffset)) return leave('no-replica');
  const all = [...freshReplicas.values()]
    .map((replica) => rankOf(replica, '', noDataOffset))
    .filter(isPromotable);
  const promotesBest = candidates
    .filter((one) => mayWin(one, candidates))
    .every(({ actual }) => all.every((one) => one.priority > actual.priority || one.offset <= actual.offset));
  if (promotesBest) return undefined;
  const oldest = Math.max(...eligible.map(({ infoAgeMs }) => infoAgeMs));
  return oldest < infoPeriodMs
    ? wait('replica-behind', reply.at + infoPeriodMs - oldest)
    : leave('replica-behind');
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
  return listed.some((one) => one.isUp && one.priority !== 0 && !freshReplicas.has(keyOf(one)));
}

/**
 * A sentinel polls the replicas when it starts a failover, and chooses on its next tick. Some replies may not have
 * arrived by then, so it may rank each replica by either its old or its new `INFO`.
 */
function toCandidate(listed: ListedReplica, replica: ReplicaState | undefined): Candidate[] {
  if (replica === undefined) return [];
  const possibleRanks = [listed, rankOf(replica, listed.runId, reportedNoDataOffset)].filter(isPromotable);
  const actual = rankOf(replica, listed.runId, noDataOffset);
  return possibleRanks.length > 0 ? [{ actual, possibleRanks, mayBeSkipped: listed.infoAgeMs > 4000 }] : [];
}

/** Less than any offset. */
const noDataOffset = -1;
/** The offset that a replica without data reports to the sentinels. */
const reportedNoDataOffset = 1;

function rankOf({ priority, offset }: ReplicaState, runId: string, fallbackOffset: number): ReplicaRank {
  return { priority, offset: offset ?? fallbackOffset, runId };
}

const isPromotable = ({ priority }: ReplicaRank): boolean => priority !== 0;

function mayWin(one: Candidate, all: readonly Candidate[]): boolean {
  return one.possibleRanks.some((mine) =>
    all.every(
      (other) =>
        other === one ||
        other.mayBeSkipped ||
        other.possibleRanks.some((theirs) => compareReplicas(mine, theirs) < 0),
    ),
  );
}
