import { addressKey, sameAddress, type NodeAddress } from '../address.ts';
import {
  majorityOf,
  mayDecide,
  reportedMasters,
  voters,
  reportingSentinels,
  type ReportedMaster,
  type SentinelView,
} from './consensus.ts';
import { eventsCommand } from './queries.ts';
import type { Failover, FailoverPhases, Provisional, Topology } from './topology.ts';

export function isMaster(t: Topology, address: NodeAddress): boolean {
  return t.master !== undefined && sameAddress(t.master, address);
}

/** How old an answer to `ROLE` may be to be acted on. */
const freshRoleMs = 250;

/**
 * The failover that may move followers. If its leader has an older config epoch than the master, a newer failover has
 * overtaken it, and the leader will give it up.
 */
export function activeFailover(t: Topology): Failover | undefined {
  const { failover } = t;
  const report = failover && t.sentinels.get(failover.leader)?.report;
  const overtaken = report && report.askedAt >= failover.since && report.configEpoch < t.configEpoch;
  return overtaken ? undefined : failover;
}

/** Whether the leader has sent the candidate the order to be a master. */
export function isPromotionSent({ stage }: Failover): boolean {
  return stage === 'waiting' || stage === 'promoted';
}

/** The shortest time between two ticks of a sentinel. */
export const minTickMs = 52;

export function oneWayLatencyMs(t: Topology, sentinel: string): number {
  return (t.sentinels.get(sentinel)?.report?.roundTripMs ?? 0) / 2;
}

/**
 * The earliest moment of the promotion. The leader chooses the candidate at one tick and promotes it at the next. The
 * leader's report gives the time between ticks.
 */
export function promotionDueAt(t: Topology, failover: Failover): number {
  const { leader, leaderLost, since, chosenAt } = failover;
  const report = t.sentinels.get(leader)?.report;
  if (chosenAt === undefined || report?.tickMs === undefined || leaderLost || isPromotionSent(failover))
    return since;
  return chosenAt + (report.askedAt >= since ? report.tickMs : minTickMs);
}

/** Whether the candidate's next answer matters at once: it may have caught up with its master, or be promoted. */
export function needsFastPolling(t: Topology, failover: Failover, now: number): boolean {
  return now >= promotionDueAt(t, failover) || (t.verified && failover.inSyncAt === undefined);
}

/**
 * Whether another sentinel may demote the candidate right after its promotion. A sentinel does so if it takes the
 * candidate for an old master, and asks for its role before it hears of the promotion.
 */
export function mayBeDemotedAgain(t: Topology, { leader, candidate }: Failover): boolean {
  return reportingSentinels(t.sentinels).some(
    ([key, report]) => key !== leader && report.undemoted.some((one) => sameAddress(one, candidate)),
  );
}

/**
 * When the sentinels' time to agree to a provisional master began. After an outage of all servers the time begins again
 * with the master's return, since the leader may come back later than the other sentinels.
 */
export function provisionalSince(t: Topology, { since }: Provisional): number {
  const role = t.master && t.roles.get(addressKey(t.master));
  return role?.kind === 'master' ? Math.max(since, role.since) : since;
}

/** The master to go back to after the leader has dropped the provisional master. */
export function rivalOfProvisional(t: Topology): ReportedMaster | undefined {
  const provisional = t.provisional;
  if (provisional === undefined) return undefined;
  if (!provisional.leaderLost && !provisional.aborted && !leaderReportsNoFailover(t, provisional))
    return undefined;
  const rival = reportedMasters(t.sentinels)[0];
  return rival && !isMaster(t, rival.address) && namedByMajority(t, rival.address) ? rival : undefined;
}

/** Whether the leader has said since then that its failover is over. */
export function leaderReportsNoFailover(t: Topology, claim: { leader: string; since: number }): boolean {
  const report = t.sentinels.get(claim.leader)?.report;
  return report !== undefined && !report.leading && report.askedAt > claim.since;
}

/** The master that the sentinels announce, unless they only repeat what is known. */
export function announced(t: Topology, now: number): ReportedMaster | undefined {
  const best = preferred(t);
  if (best === undefined) return undefined;
  if (t.master === undefined) {
    return mayDecide(t.sentinels) || now >= discoveryDueAt(t, now) ? best : undefined;
  }
  if (sameAddress(best.address, t.master)) return undefined;
  if (t.provisional && best.configEpoch <= t.provisional.epochBefore) return undefined;
  if (isTied(t, best)) return undefined;
  if (best.configEpoch >= t.configEpoch) return best;
  // Config epochs only go up; SENTINEL RESET and MONITOR start them anew, for all sentinels together.
  const isMajority = best.supporters.length >= majorityOf(voters(t.sentinels).length);
  return isMajority || wasRecreated(t, best, now) ? best : undefined;
}

/** The current master stays if as many sentinels name it as name its rival, under the same config epoch. */
function isTied(t: Topology, { configEpoch, supporters }: ReportedMaster): boolean {
  const ours = reportedMasters(t.sentinels).find(({ address }) => isMaster(t, address));
  return ours?.configEpoch === configEpoch && ours.supporters.length >= supporters.length;
}

/** How long a master has to be gone before a lower config epoch counts without a majority. */
export const recreatedAfterMs = 5000;

/**
 * Whether a deployment was set up anew, as far as this process can see: its master is gone for good, and every sentinel
 * in sight names another one. Waiting for a majority would last until the process is restarted.
 */
function wasRecreated(t: Topology, { supporters }: ReportedMaster, now: number): boolean {
  const { downAt = now } = currentPhases(t);
  const role = t.master && t.roles.get(addressKey(t.master));
  const isGone = role?.kind === 'unreachable' && now - downAt >= recreatedAfterMs;
  return (
    isGone &&
    t.settings.onMinority === 'continue' &&
    supporters.length === reportingSentinels(t.sentinels).length
  );
}

/** Once a sentinel has named a master, the others get a share of that sentinel's time on top, but at least a minimum. */
const discoveryGrace = { share: 0.5, minMs: 10 } as const;

/**
 * Until when the first decision waits for a majority. Once the named master has confirmed its role, the decision does
 * not wait for far slower sentinels. Their reports count later, and the highest epoch wins.
 */
export function discoveryDueAt(t: Topology, now: number): number {
  const { startedAt, firstNamedAt, settings } = t;
  const latest = startedAt + settings.discoveryTimeoutMs;
  const best = preferred(t);
  const isConfirmed = best !== undefined && hasFreshMasterRole(t, best.address, now);
  // With `onMinority: 'hold'` the first decision waits for as long as is allowed.
  if (firstNamedAt === undefined || !isConfirmed || settings.onMinority === 'hold') return latest;
  const tookMs = firstNamedAt - startedAt;
  return Math.min(firstNamedAt + Math.max(discoveryGrace.share * tookMs, discoveryGrace.minMs), latest);
}

/**
 * The master with the highest config epoch. If that node denies being a master and most sentinels name another node,
 * the other node counts: a single wrong sentinel must not hide the master.
 */
function preferred(t: Topology): ReportedMaster | undefined {
  const named = reportedMasters(settledViews(t));
  const [best] = named;
  if (best === undefined || named.length === 1) return best;
  const majority = majorityOf(voters(t.sentinels).length);
  const agreed = named.find(({ supporters }) => supporters.length >= majority);
  return agreed && (unconfirmedReportedMaster(t) || isUnrelated(t, best, agreed)) ? agreed : best;
}

/** Whether two groups of sentinels both list replicas, but have no node in common. No failover leads to that. */
function isUnrelated(t: Topology, a: ReportedMaster, b: ReportedMaster): boolean {
  const nodesOf = ({ address, supporters }: ReportedMaster): string[] =>
    [address, ...supporters.flatMap((key) => t.sentinels.get(key)?.report?.replicas ?? [])].map(addressKey);
  const [first, second] = [nodesOf(a), new Set(nodesOf(b))];
  return first.length > 1 && second.size > 1 && !first.some((key) => second.has(key));
}

/** The node that the highest config epoch names, if it says itself that it is no master. */
export function unconfirmedReportedMaster(t: Topology): NodeAddress | undefined {
  const best = reportedMasters(settledViews(t))[0];
  const role = best && t.roles.get(addressKey(best.address));
  if (role === undefined || role.kind === 'master') return undefined;
  // A node that cannot be reached for a moment may still be the next master.
  if (role.kind === 'unreachable' && t.master !== undefined) return undefined;
  const asked = best?.supporters.map((key) => t.sentinels.get(key)?.report?.askedAt ?? 0) ?? [];
  return role.at > Math.max(...asked) ? best?.address : undefined;
}

/** With `switchOn: 'announcement'`, a leader's report counts only after its failover has ended. */
export function settledViews(t: Topology): Topology['sentinels'] {
  if (t.settings.switchOn === 'promotion') return t.sentinels;
  const done = [...t.sentinels].filter(([, view]) => !view.report?.leading);
  return done.length === t.sentinels.size ? t.sentinels : new Map(done);
}

export function namedByMajority(t: Topology, address: NodeAddress): boolean {
  const reporting = reportingSentinels(t.sentinels);
  const names = reporting.filter(([, report]) => report.master && sameAddress(report.master, address));
  return names.length * 2 > reporting.length;
}

export function hasFreshMasterRole(t: Topology, address: NodeAddress, now: number): boolean {
  const role = t.roles.get(addressKey(address));
  if (role?.kind !== 'master' || now - role.at > freshRoleMs) return false;
  return role.detail !== 'nothing' || namedByMajority(t, address);
}

/** The node that a demoted master replicates. Without Sentinel, all nodes are asked instead. */
export function successorOf(t: Topology): NodeAddress | undefined {
  const role = t.master && t.roles.get(addressKey(t.master));
  return role?.kind === 'replica' && !t.settings.standalone ? role.of : undefined;
}

export function isDemoted(t: Topology): boolean {
  const role = t.master && t.roles.get(addressKey(t.master));
  return role?.kind === 'replica' && (role.of !== undefined || t.settings.standalone === true);
}

/** Whether the sentinels send no events and have to be polled. */
export function lacksPubSub({ restrictions }: Topology): boolean {
  return restrictions.some(({ command }) => command === eventsCommand);
}

/** A connection is not enough: after a partition, the sentinel's report may name another master. */
export function isReachable(view: SentinelView): boolean {
  return view.state === 'connected' && view.report !== undefined;
}

/** From when on a majority of the voters has been out of sight for longer than its ping deadline. */
export function minoritySince(t: Topology): number {
  const all = voters(t.sentinels);
  const missing = all.filter((view) => !isReachable(view)).map((view) => view.lastSeenAt);
  const decisive = missing.sort((a, b) => a - b)[all.length - majorityOf(all.length)];
  return decisive === undefined ? Infinity : decisive + t.settings.minorityAfterMs;
}

/** The phases of the current fault. Phases that ended in a move belong to an earlier fault. */
export function currentPhases(t: Topology): FailoverPhases {
  return t.phases.movedAt === undefined ? t.phases : {};
}
