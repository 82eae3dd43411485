import { addressKey, sameAddress, type NodeAddress } from '../address.ts';
import { minTickMs } from '../sentinel-timing.ts';
import {
  majorityOf,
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

/** The maximum age of a `ROLE` reply that a move can be based on. */
export const freshRoleMs = 250;

/**
 * The failover in progress, unless a newer one has superseded it. That is the case if its leader has a lower config
 * epoch than our master.
 */
export function activeFailover(t: Topology): Failover | undefined {
  const { failover } = t;
  const report = failover && t.sentinels.get(failover.leader)?.report;
  const isSuperseded = report && report.askedAt >= failover.since && report.configEpoch < t.configEpoch;
  return isSuperseded ? undefined : failover;
}

/** Whether the leader has sent `REPLICAOF NO ONE` to the candidate. */
export function isPromotionSent({ stage }: Failover): boolean {
  return stage === 'waiting' || stage === 'promoted';
}

/**
 * How long to wait for the announcement of a promotion whose leader is unreachable. A leader polls the promoted
 * replica with `INFO` every second and announces the new role immediately, so the announcement comes within 1.1 s or
 * never.
 */
export const announcementTimeoutMs = 1500;

export { minTickMs };

export function oneWayLatencyMs(t: Topology, sentinel: string): number {
  return (t.sentinels.get(sentinel)?.report?.roundTripMs ?? 0) / 2;
}

/**
 * The earliest time of the promotion. The leader selects the candidate at one tick and promotes it at the next, and
 * its report contains the current tick interval.
 */
export function promotionDueAt(t: Topology, failover: Failover): number {
  const { leader, leaderLost, since, selectedAt } = failover;
  const report = t.sentinels.get(leader)?.report;
  if (selectedAt === undefined || report?.tickMs === undefined || leaderLost || isPromotionSent(failover))
    return since;
  return selectedAt + (report.askedAt >= since ? report.tickMs : minTickMs);
}

/** Whether the candidate has reported the role `master` since it can have been promoted. */
export function isPromoted(t: Topology, { candidate, promotingSince = Infinity }: Failover): boolean {
  const role = t.roles.get(addressKey(candidate));
  return role?.kind === 'master' && role.at >= promotingSince;
}

/** Whether the candidate may be promoted, or catch up with the master, at any moment. */
export function needsFastPolling(t: Topology, failover: Failover, now: number): boolean {
  if (isPromoted(t, failover)) return false;
  // Without `INFO`, only the candidate's last offset before the promotion shows what it has.
  if (t.verified && t.hold?.reason === 'failover' && t.offsets.id === undefined) return true;
  return now >= promotionDueAt(t, failover) || (t.verified && failover.inSyncAt === undefined);
}

/**
 * Whether another sentinel may demote the candidate right after its promotion. That happens if the sentinel considers
 * it a former master, and polls its role before learning of the promotion.
 */
export function mayBeDemotedAgain(t: Topology, { leader, candidate }: Failover): boolean {
  return reportingSentinels(t.sentinels).some(
    ([key, report]) => key !== leader && report.undemoted.some((one) => sameAddress(one, candidate)),
  );
}

/**
 * The start of the timeout for the sentinels to confirm a provisional master. It restarts when the master returns
 * from an outage, because the leader may come back later than the other sentinels.
 */
export function provisionalSince(t: Topology, { since }: Provisional): number {
  const role = t.master && t.roles.get(addressKey(t.master));
  return role?.kind === 'master' ? Math.max(since, role.since) : since;
}

/** The master to return to if the leader has disconnected, or has abandoned the provisional master. */
export function undoTarget(t: Topology): ReportedMaster | undefined {
  const provisional = t.provisional;
  if (provisional === undefined) return undefined;
  if (!provisional.leaderLost && !provisional.aborted && !leaderReportsNoFailover(t, provisional))
    return undefined;
  const rival = reportedMasters(t.sentinels)[0];
  return rival && !isMaster(t, rival.address) && isReportedByMajority(t, rival.address) ? rival : undefined;
}

/** Whether a report that was requested after `since` shows that the leader's failover is over. */
export function leaderReportsNoFailover(t: Topology, claim: { leader: string; since: number }): boolean {
  const report = t.sentinels.get(claim.leader)?.report;
  return report !== undefined && !report.leading && report.askedAt > claim.since;
}

/**
 * The new master that the sentinels report; `undefined` if they report the current one, or their reports are
 * outdated.
 */
export function announced(t: Topology, now: number): ReportedMaster | undefined {
  const best = preferred(t);
  if (best === undefined) return undefined;
  if (t.master === undefined) return best;
  if (sameAddress(best.address, t.master)) return undefined;
  if (t.provisional && best.configEpoch <= t.provisional.epochBefore) return undefined;
  if (isTied(t, best)) return undefined;
  if (best.configEpoch >= t.configEpoch) return best;
  // A lower epoch is normally outdated. It counts if the sentinels were reset or set up again.
  const isMajority = best.supporters.length >= majorityOf(voters(t.sentinels).length);
  return isMajority || wasRecreated(t, best, now) ? best : undefined;
}

/** Whether at least as many sentinels report the current master, with the same config epoch. */
function isTied(t: Topology, { configEpoch, supporters }: ReportedMaster): boolean {
  const ours = reportedMasters(t.sentinels).find(({ address }) => isMaster(t, address));
  return ours?.configEpoch === configEpoch && ours.supporters.length >= supporters.length;
}

/** How long the master must be down before a lower config epoch is accepted without a majority. */
export const recreatedAfterMs = 5000;

/**
 * Whether the deployment appears to have been set up again: its master stays down, and every reachable sentinel
 * reports another one. A majority of the old sentinels may never come back.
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

/**
 * The reported master with the highest config epoch. The majority's master wins instead if that node is not a master
 * or is unrelated to the deployment, so that one faulty sentinel cannot override the others.
 */
function preferred(t: Topology): ReportedMaster | undefined {
  const reported = reportedMasters(settledViews(t));
  const [best] = reported;
  if (best === undefined || reported.length === 1) return best;
  const majority = majorityOf(voters(t.sentinels).length);
  const agreed = reported.find(({ supporters }) => supporters.length >= majority);
  return agreed && (unconfirmedReportedMaster(t) || isUnrelated(t, best, agreed)) ? agreed : best;
}

/** Whether two groups of sentinels both list replicas, but have no node in common. No failover leads to that. */
function isUnrelated(t: Topology, a: ReportedMaster, b: ReportedMaster): boolean {
  const nodesOf = ({ address, supporters }: ReportedMaster): string[] =>
    [address, ...supporters.flatMap((key) => t.sentinels.get(key)?.report?.replicas ?? [])].map(addressKey);
  const [first, second] = [nodesOf(a), new Set(nodesOf(b))];
  return first.length > 1 && second.size > 1 && !first.some((key) => second.has(key));
}

/** The reported master with the highest config epoch, if that node has since failed its role check. */
export function unconfirmedReportedMaster(t: Topology): NodeAddress | undefined {
  const best = reportedMasters(settledViews(t))[0];
  const role = best && t.roles.get(addressKey(best.address));
  if (role === undefined || role.kind === 'master') return undefined;
  // A node that is briefly unreachable may still become the next master.
  if (role.kind === 'unreachable' && t.master !== undefined) return undefined;
  const reportTimes = best?.supporters.map((key) => t.sentinels.get(key)?.report?.askedAt ?? 0) ?? [];
  return role.at > Math.max(...reportTimes) ? best?.address : undefined;
}

/** With `switchOn: 'announcement'`, a leader's report counts only after its failover has ended. */
export function settledViews(t: Topology): Topology['sentinels'] {
  if (t.settings.switchOn === 'promotion') return t.sentinels;
  const done = [...t.sentinels].filter(([, view]) => !view.report?.leading);
  return done.length === t.sentinels.size ? t.sentinels : new Map(done);
}

export function isReportedByMajority(t: Topology, address: NodeAddress): boolean {
  const reporting = reportingSentinels(t.sentinels);
  const supporters = reporting.filter(([, report]) => report.master && sameAddress(report.master, address));
  return supporters.length * 2 > reporting.length;
}

export function hasFreshMasterRole(t: Topology, address: NodeAddress, now: number): boolean {
  const role = t.roles.get(addressKey(address));
  if (role?.kind !== 'master' || now - role.at > freshRoleMs) return false;
  return role.detail !== 'nothing' || isReportedByMajority(t, address);
}

/** The node that the demoted master now replicates from. Without Sentinel, all nodes are polled instead. */
export function successorOf(t: Topology): NodeAddress | undefined {
  const role = t.master && t.roles.get(addressKey(t.master));
  return role?.kind === 'replica' && !t.settings.standalone ? role.of : undefined;
}

export function isDemoted(t: Topology): boolean {
  const role = t.master && t.roles.get(addressKey(t.master));
  return role?.kind === 'replica' && (role.of !== undefined || t.settings.standalone === true);
}

/** Whether `SUBSCRIBE` is denied, so that the sentinels have to be polled. */
export function lacksPubSub({ restrictions }: Topology): boolean {
  return restrictions.some(({ command }) => command === eventsCommand);
}

export function lacksNodeInfo({ restrictions }: Topology): boolean {
  return restrictions.some(({ server, command }) => server === 'node' && command.startsWith('INFO'));
}

/** Requires a report and not only a connection: after a partition, the sentinel may report a different master. */
export function isReachable(view: SentinelView): boolean {
  return view.state === 'connected' && view.report !== undefined;
}

/** When the minority state begins: the time at which a majority has been unreachable for `minorityAfterMs`. */
export function minoritySince(t: Topology): number {
  const all = voters(t.sentinels);
  const missing = all.filter((view) => !isReachable(view)).map((view) => view.lastSeenAt);
  const decisive = missing.sort((a, b) => a - b)[all.length - majorityOf(all.length)];
  return decisive === undefined ? Infinity : decisive + t.settings.minorityAfterMs;
}

/** The phases of the current failover. Phases that ended in a move belong to an earlier one. */
export function currentPhases(t: Topology): FailoverPhases {
  return t.phases.movedAt === undefined ? t.phases : {};
}
