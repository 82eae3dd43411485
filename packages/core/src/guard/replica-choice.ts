import { addressKey } from '../address.ts';
import { leave, wait, type Decision } from './types.ts';
import { isFresh, freshReports } from './preconditions.ts';
import type { Outage } from './outage.ts';
import type { ListedReplica, ReplicaState, SentinelState } from './queries.ts';

/** What `sentinelSelectSlave()` sorts by: the first is promoted. */
interface Rank {
  readonly priority: number;
  readonly offset: number;
  readonly runId: string;
}

interface Candidate {
  readonly actual: Rank;
  /** The ranks that the sentinel may have for this replica when it chooses. */
  readonly possibleRanks: readonly Rank[];
  /** Whether the sentinel may skip this replica: once the master is down, `INFO` must be at most 5 s old. */
  readonly mayBeSkipped: boolean;
}

/**
 * Why a failover that this sentinel leads would not promote the replica with the most data; `undefined` if it would.
 * As Sentinel does, a lower `replica-priority` goes before more data.
 */
export function checkReplicaChoice(outage: Outage, answer: SentinelState, now: number): Decision | undefined {
  const eligible = answer.replicas.filter((one) => isEligible(one, answer));
  if (eligible.length === 0) return leave('no-replica');
  const freshReplicas = new Map([...outage.replicas].filter(([, replica]) => isFresh(replica, now)));
  if (answer.hidden > 0 || eligible.some((one) => !freshReplicas.has(keyOf(one))))
    return leave('replica-unseen');
  if (hasUnreachableCandidate(outage, freshReplicas, now)) return leave('replica-unseen');
  const candidates = eligible.flatMap((one) => toCandidate(one, freshReplicas.get(keyOf(one))));
  if (!candidates.some(({ actual }) => actual.offset !== noDataOffset)) return leave('no-replica');
  const all = [...freshReplicas.values()]
    .map((replica) => rankOf(replica, '', noDataOffset))
    .filter(isPromotable);
  const isRight = candidates
    .filter((one) => mayWin(one, candidates))
    .every(({ actual }) => all.every((one) => one.priority > actual.priority || one.offset <= actual.offset));
  if (isRight) return undefined;
  const oldest = Math.max(...eligible.map(({ infoAgeMs }) => infoAgeMs));
  return oldest < infoPeriodMs
    ? wait('replica-behind', answer.at + infoPeriodMs - oldest)
    : leave('replica-behind');
}

/** How often a sentinel asks its replicas for `INFO` while the master is up. */
const infoPeriodMs = 10_000;

const keyOf = ({ address }: ListedReplica): string => addressKey(address);

/** As long as the master does not count as down, the sentinel goes by `INFO` that is up to 30 s old. */
function isEligible(
  { isUp, priority, infoAgeMs, linkDownMs }: ListedReplica,
  answer: SentinelState,
): boolean {
  const { downMs, downAfterMs } = answer;
  const validMs = downMs === undefined ? 30_000 : 5000;
  const linkMs = 10 * downAfterMs + (downMs ?? 0);
  return isUp && priority !== 0 && infoAgeMs <= validMs && linkDownMs <= linkMs;
}

/** Whether only the sentinel reaches a replica that may have the most data. */
function hasUnreachableCandidate(
  outage: Outage,
  freshReplicas: ReadonlyMap<string, ReplicaState>,
  now: number,
): boolean {
  const listed = freshReports(outage, now).flatMap(([, { answer }]) => answer.replicas);
  return listed.some((one) => one.isUp && one.priority !== 0 && !freshReplicas.has(keyOf(one)));
}

/**
 * A sentinel asks the replicas anew when it begins a failover, and chooses a tick later. Some answers may not have come
 * by then, so both the old and the new ones have to be considered.
 */
function toCandidate(listed: ListedReplica, replica: ReplicaState | undefined): Candidate[] {
  if (replica === undefined) return [];
  const possibleRanks = [listed, rankOf(replica, listed.runId, reportedNoDataOffset)].filter(isPromotable);
  const actual = rankOf(replica, listed.runId, noDataOffset);
  return possibleRanks.length > 0 ? [{ actual, possibleRanks, mayBeSkipped: listed.infoAgeMs > 4000 }] : [];
}

/** Less than any offset. */
const noDataOffset = -1;
/** The offset that a replica without data tells its sentinels. */
const reportedNoDataOffset = 1;

function rankOf({ priority, offset }: ReplicaState, runId: string, fallbackOffset: number): Rank {
  return { priority, offset: offset ?? fallbackOffset, runId };
}

const isPromotable = ({ priority }: Rank): boolean => priority !== 0;

function mayWin(one: Candidate, all: readonly Candidate[]): boolean {
  return one.possibleRanks.some((mine) =>
    all.every(
      (other) =>
        other === one ||
        other.mayBeSkipped ||
        other.possibleRanks.some((theirs) => compare(mine, theirs) < 0),
    ),
  );
}

/** `compareSlavesForPromotion()`. */
function compare(a: Rank, b: Rank): number {
  if (a.priority !== b.priority) return a.priority - b.priority;
  if (a.offset !== b.offset) return b.offset - a.offset;
  return a.runId < b.runId ? -1 : 1;
}
