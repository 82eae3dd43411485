import { addressKey } from '../address.ts';
import { leave, wait, type Decision } from './decision.ts';
import { isFresh, testimonies } from './proof.ts';
import type { Outage } from './outage.ts';
import type { ListedReplica, ReplicaAnswer, SentinelAnswer } from './inquiry.ts';

/** What `sentinelSelectSlave()` sorts by: the first is promoted. */
interface Rank {
  readonly priority: number;
  readonly offset: number;
  readonly runId: string;
}

interface Candidate {
  readonly truth: Rank;
  /** The ranks that the sentinel may have for this replica when it chooses. */
  readonly seen: readonly Rank[];
  /** Whether the sentinel may skip this replica: once the master is down, `INFO` must be at most 5 s old. */
  readonly mayBeOld: boolean;
}

/**
 * Why a failover that this sentinel leads would not promote the replica with the most data; `undefined` if it would.
 * As Sentinel does, a lower `replica-priority` goes before more data.
 */
export function misjudgement(outage: Outage, answer: SentinelAnswer, now: number): Decision | undefined {
  const fit = answer.replicas.filter((one) => isFit(one, answer));
  if (fit.length === 0) return leave('no-replica');
  const heard = new Map([...outage.replicas].filter(([, replica]) => isFresh(replica, now)));
  if (answer.hidden > 0 || fit.some((one) => !heard.has(keyOf(one)))) return leave('replica-unseen');
  if (isAnyUnheard(outage, heard, now)) return leave('replica-unseen');
  const candidates = fit.flatMap((one) => toCandidate(one, heard.get(keyOf(one))));
  if (!candidates.some(({ truth }) => truth.offset !== nothing)) return leave('no-replica');
  const all = [...heard.values()].map((replica) => rankOf(replica, '', nothing)).filter(isPromotable);
  const isRight = candidates
    .filter((one) => mayWin(one, candidates))
    .every(({ truth }) => all.every((one) => one.priority > truth.priority || one.offset <= truth.offset));
  if (isRight) return undefined;
  const oldest = Math.max(...fit.map(({ infoAgeMs }) => infoAgeMs));
  return oldest < infoPeriodMs
    ? wait('replica-behind', answer.at + infoPeriodMs - oldest)
    : leave('replica-behind');
}

/** How often a sentinel asks its replicas for `INFO` while the master is up. */
const infoPeriodMs = 10_000;

const keyOf = ({ address }: ListedReplica): string => addressKey(address);

/** As long as the master does not count as down, the sentinel goes by `INFO` that is up to 30 s old. */
function isFit({ isUp, priority, infoAgeMs, linkDownMs }: ListedReplica, answer: SentinelAnswer): boolean {
  const { downMs, downAfterMs } = answer;
  const validMs = downMs === undefined ? 30_000 : 5000;
  const linkMs = 10 * downAfterMs + (downMs ?? 0);
  return isUp && priority !== 0 && infoAgeMs <= validMs && linkDownMs <= linkMs;
}

/** Whether only the sentinel reaches a replica that may have the most data. */
function isAnyUnheard(outage: Outage, heard: ReadonlyMap<string, ReplicaAnswer>, now: number): boolean {
  const listed = testimonies(outage, now).flatMap(([, { answer }]) => answer.replicas);
  return listed.some((one) => one.isUp && one.priority !== 0 && !heard.has(keyOf(one)));
}

/**
 * A sentinel asks the replicas anew when it begins a failover, and chooses a tick later. Some answers may not have come
 * by then, so both the old and the new ones have to be considered.
 */
function toCandidate(listed: ListedReplica, replica: ReplicaAnswer | undefined): Candidate[] {
  if (replica === undefined) return [];
  const seen = [listed, rankOf(replica, listed.runId, toldForNothing)].filter(isPromotable);
  const truth = rankOf(replica, listed.runId, nothing);
  return seen.length > 0 ? [{ truth, seen, mayBeOld: listed.infoAgeMs > 4000 }] : [];
}

/** Less than any offset. */
const nothing = -1;
/** The offset that a replica without data tells its sentinels. */
const toldForNothing = 1;

function rankOf({ priority, offset }: ReplicaAnswer, runId: string, without: number): Rank {
  return { priority, offset: offset ?? without, runId };
}

const isPromotable = ({ priority }: Rank): boolean => priority !== 0;

function mayWin(one: Candidate, all: readonly Candidate[]): boolean {
  return one.seen.some((mine) =>
    all.every(
      (other) => other === one || other.mayBeOld || other.seen.some((theirs) => compare(mine, theirs) < 0),
    ),
  );
}

/** `compareSlavesForPromotion()`. */
function compare(a: Rank, b: Rank): number {
  if (a.priority !== b.priority) return a.priority - b.priority;
  if (a.offset !== b.offset) return b.offset - a.offset;
  return a.runId < b.runId ? -1 : 1;
}
