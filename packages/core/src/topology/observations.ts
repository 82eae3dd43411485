import { addressKey, sameAddress, type NodeAddress } from '../address.ts';
import type { Restriction } from '../auth/permissions.ts';
import { reportingSentinels, type SentinelView } from './consensus.ts';
import { resolveAliases, learnAlias } from './aliases.ts';
import { hasAcknowledgedSync } from './candidate-connections.ts';
import { recordRefusal } from './few-replicas.ts';
import { trackLastWrite } from './last-write.ts';
import { beginOutage, endOutage } from './master-outage.ts';
import { recordMasterInstance } from './node-identity.ts';
import { recordOffset } from './offsets.ts';
import { fitnessOf } from './replica-fitness.ts';
import { detectRestart } from './restart.ts';
import { isMaster, currentPhases, minTickMs, oneWayLatencyMs } from './selectors.ts';
import type { FailoverStage, Notice, Report } from './sentinel-messages.ts';
import type { NodeRole } from './node-role.ts';
import type { Change, Failover, Observation, Topology, Unreachable } from './topology.ts';

/*
 * Records what the sentinels and nodes report, and discards what a newer observation has outdated. Nothing here changes the
 * master or holds traffic: `decisions.ts` does that, from the recorded state.
 */

type TimedReport = Report & { readonly askedAt: number; readonly roundTripMs?: number | undefined };

/** Adds an observation to the topology. */
export function record(
  t: Topology,
  observation: Observation,
  now: number,
  emit: (change: Change) => void,
): Topology {
  switch (observation.type) {
    case 'sentinel':
      return recordSentinel(t, observation.sentinel, observation.view);
    case 'forgotten':
      return loseLeader(
        { ...t, sentinels: without(t.sentinels, observation.sentinel) },
        observation.sentinel,
      );
    case 'report':
      return recordReport(
        t,
        observation.sentinel,
        { ...resolveAliases(t.aliases, observation.report), askedAt: observation.askedAt },
        now,
      );
    case 'notice':
      // Refresh the sentinel's report, except after events that do not change it.
      if (observation.notice.kind !== 'begun' && !isStage(observation.notice, 'promoting', 'waiting'))
        emit({ type: 'ask', sentinel: observation.sentinel });
      return recordNotice(t, observation.sentinel, observation.notice, now, observation.lateMs);
    case 'role':
      return recordRole(t, observation, now, emit);
    case 'suspect':
      emit({ type: 'ask', sentinel: undefined });
      return isMaster(t, observation.address) ? { ...t, verified: false } : t;
    case 'lacks-replicas':
      return isMaster(t, observation.address) ? recordRefusal(t, now, emit) : t;
    case 'restriction':
      return recordRestriction(t, observation.restriction, emit);
    case 'readers':
      return { ...t, readers: observation.nodes };
    case 'tick':
      return t;
  }
}

/** Permissions are assumed to be the same on all sentinels and on all nodes, so each command is reported once. */
function recordRestriction(t: Topology, restriction: Restriction, emit: (change: Change) => void): Topology {
  const { server, command } = restriction;
  if (t.restrictions.some((one) => one.server === server && one.command === command)) return t;
  emit({ type: 'restricted', restriction });
  return { ...t, restrictions: [...t.restrictions, restriction] };
}

function isStage(notice: Notice, ...stages: readonly FailoverStage[]): boolean {
  return notice.kind === 'failover' && stages.includes(notice.stage);
}

function recordSentinel(t: Topology, key: string, view: SentinelView): Topology {
  const known = t.sentinels.get(key);
  const report = view.state === 'connected' ? (view.report ?? known?.report) : undefined;
  // A reconnect does not restart the grace period: the sentinel counts as reachable only once it has reported.
  const isReconnect = known && known.report === undefined && (known.id ?? view.id) === view.id;
  const lastSeenAt = isReconnect ? known.lastSeenAt : view.lastSeenAt;
  const sentinels = new Map(t.sentinels).set(key, { ...view, report, lastSeenAt });
  return view.state === 'connected' ? { ...t, sentinels } : loseLeader({ ...t, sentinels }, key);
}

function loseLeader(t: Topology, key: string): Topology {
  return {
    ...t,
    failover: t.failover?.leader === key ? { ...t.failover, leaderLost: true } : t.failover,
    provisional: t.provisional?.leader === key ? { ...t.provisional, leaderLost: true } : t.provisional,
  };
}

function recordReport(t: Topology, key: string, report: TimedReport, now: number): Topology {
  const view = t.sentinels.get(key);
  if (view === undefined) return t;
  const roundTripMs = Math.min(now - report.askedAt, view.report?.roundTripMs ?? Infinity);
  const sentinels = new Map(t.sentinels).set(key, {
    ...view,
    report: { ...report, roundTripMs },
    error: undefined,
  });
  const firstReportAt = t.firstReportAt ?? (report.master && now);
  const known = { ...t, sentinels, firstReportAt, provisional: provisionalAfterReport(t, key, report) };
  // A connection that was opened during a failover has missed the leader's events.
  if (report.leading && report.failover === undefined && view.report === undefined)
    return { ...known, failoverStart: t.failoverStart ?? { leader: key, at: report.askedAt - minTickMs } };
  return recordReportedFailover(known, key, report, now);
}

function recordReportedFailover(t: Topology, key: string, report: TimedReport, now: number): Topology {
  if (report.failover === undefined || isStaleFailover(t, key, report)) return t;
  return recordNotice(t, key, { kind: 'failover', ...report.failover }, now);
}

/**
 * Determines the failover in progress again, once discovery has a config epoch. Without one, the report of a leader that
 * is still finishing an earlier failover could not be recognized as outdated.
 */
export function resumeFailover(t: Topology, now: number): Topology {
  const { failover, configEpoch } = t;
  const leaderEpoch = failover && t.sentinels.get(failover.leader)?.report?.configEpoch;
  const isCurrent = failover && failover.stage !== 'promoted' && (leaderEpoch ?? Infinity) >= configEpoch;
  if (isCurrent && !isMaster(t, failover.candidate)) return t;
  return reportingSentinels(t.sentinels)
    .filter(([, report]) => report.configEpoch >= configEpoch)
    .reduce<Topology>((current, [key, report]) => recordReportedFailover(current, key, report, now), {
      ...t,
      failover: undefined,
    });
}

/** Clears `leaderLost` when the leader reconnects and reports the master that it promoted. */
function provisionalAfterReport(t: Topology, key: string, { master }: Report): Topology['provisional'] {
  const { provisional } = t;
  if (provisional?.leader !== key || master === undefined || !isMaster(t, master)) return provisional;
  return { ...provisional, leaderLost: false };
}

/** A slow leader keeps reporting its candidate, even after a newer failover or after the candidate was demoted. */
function isStaleFailover(t: Topology, key: string, { failover, configEpoch, askedAt }: TimedReport): boolean {
  if (failover === undefined) return true;
  // With RESP2, events and replies use separate connections and can arrive out of order.
  if (t.abort?.leader === key && askedAt <= t.abort.at) return true;
  if (t.abandoned && sameAddress(t.abandoned, failover.candidate)) return true;
  return failover.stage === 'promoted' && configEpoch <= (t.provisional?.epochBefore ?? t.configEpoch);
}

function recordNotice(t: Topology, key: string, notice: Notice, now: number, lateMs: number = 0): Topology {
  switch (notice.kind) {
    case 'failover':
      return recordFailover(t, key, notice.candidate, notice.stage, now, lateMs);
    case 'aborted':
      return {
        ...t,
        abort: { leader: key, at: now },
        failoverStart: t.failoverStart?.leader === key ? undefined : t.failoverStart,
        failover: t.failover?.leader === key ? undefined : t.failover,
        cancelReason: (t.failover ?? t.failoverStart)?.leader === key ? 'aborted' : t.cancelReason,
        provisional: t.provisional?.leader === key ? { ...t.provisional, aborted: true } : t.provisional,
      };
    case 'switched':
      return { ...t, phases: { announcedAt: now, ...t.phases } };
    case 'down':
      return beginOutage(t, now, key);
    case 'begun':
      return { ...t, failoverStart: { leader: key, at: now - lateMs - oneWayLatencyMs(t, key) } };
    case 'changed':
      return t;
  }
}

function recordFailover(
  t: Topology,
  leader: string,
  candidate: NodeAddress,
  stage: FailoverStage,
  now: number,
  lateMs: number,
): Topology {
  if (isMaster(t, candidate)) return t;
  const known = t.failover;
  const same = known?.leader === leader && sameAddress(known.candidate, candidate);
  const failover: Failover = {
    leader,
    leaderLost: false,
    candidate,
    stage,
    since: same ? known.since : now,
    selectedAt:
      (same ? known.selectedAt : undefined) ??
      (stage === 'selected' ? now - lateMs - oneWayLatencyMs(t, leader) : undefined),
    promotingSince: (same ? known.promotingSince : undefined) ?? (stage === 'selected' ? undefined : now),
    confirmedAt: (same ? known.confirmedAt : undefined) ?? (stage === 'promoted' ? now : undefined),
    inSyncAt: same ? known.inSyncAt : undefined,
  };
  const phases = same ? t.phases : { ...currentPhases(t), selectedAt: now };
  const abandoned = t.abandoned && sameAddress(t.abandoned, candidate) ? undefined : t.abandoned;
  return { ...t, failover, failoverStart: undefined, phases, abandoned };
}

function recordRole(
  before: Topology,
  { address, role, peer, roundTripMs = Infinity, askedAt }: Observation & { readonly type: 'role' },
  now: number,
  emit: (change: Change) => void,
): Topology {
  const last = before.roles.get(addressKey(address));
  const since = last && isSameRole(last, role) ? last.since : now;
  const shortestMs = Math.min(roundTripMs, last?.roundTripMs ?? Infinity);
  const roles = new Map(before.roles).set(addressKey(address), {
    // Routine polls have no `INFO`.
    ...(role.kind === 'master' &&
      !role.history &&
      last?.kind === 'master' &&
      last.before && { before: last.before }),
    ...(last?.wantsReplicas && { wantsReplicas: true }),
    ...role,
    address,
    peer: peer ?? last?.peer,
    roundTripMs: shortestMs === Infinity ? undefined : shortestMs,
    at: now,
    since,
    lastWrite: role.kind === 'unreachable' ? last?.lastWrite : trackLastWrite(last?.lastWrite, role),
  });
  const t = learnAlias({ ...before, roles, offsets: recordOffset(before, address, role, askedAt) }, address);
  if (!isMaster(t, address)) {
    const failover = recordCandidateSync(t, address, role, now);
    const isPromoted = last?.kind === 'replica' && role.kind === 'master';
    // `mayBeDemotedAgain()` needs fresh reports from the other sentinels.
    if (failover !== t.failover || isPromoted) emit({ type: 'ask', sentinel: undefined });
    return recordFormerMaster({ ...t, failover }, address, role, now, emit);
  }
  const verified = role.kind === 'master';
  const wasMaster = last?.kind === 'master';
  if (wasMaster && !verified) {
    emit({ type: 'ask', sentinel: undefined });
    emit({ type: 'fault' });
  }
  if (role.kind === 'unreachable') return beginOutage({ ...t, verified }, now);
  const checked = verified ? recordAcknowledgedSync(endOutage(t), now, emit) : t;
  const restart = detectRestart(before, address, role, now);
  const current = restart ? { ...checked, restart, shortage: undefined } : checked;
  return recordMasterInstance({ ...current, verified }, address, role, now, emit);
}

function recordAcknowledgedSync(t: Topology, now: number, emit: (change: Change) => void): Topology {
  const { failover } = t;
  if (failover === undefined || failover.inSyncAt !== undefined || !hasAcknowledgedSync(t, failover))
    return t;
  // `mayBeDemotedAgain()` needs fresh reports from the other sentinels.
  emit({ type: 'ask', sentinel: undefined });
  return { ...t, failover: { ...failover, inSyncAt: now } };
}

function isSameRole(a: NodeRole | Unreachable, b: NodeRole | Unreachable): boolean {
  if (a.kind !== 'replica' || b.kind !== 'replica') return a.kind === b.kind;
  return a.linkUp === b.linkUp && (a.of && addressKey(a.of)) === (b.of && addressKey(b.of));
}

function recordCandidateSync(
  t: Topology,
  address: NodeAddress,
  role: NodeRole | Unreachable,
  now: number,
): Topology['failover'] {
  const { failover } = t;
  if (failover === undefined || !sameAddress(failover.candidate, address)) return failover;
  const master = t.master && t.roles.get(addressKey(t.master));
  if (role.kind !== 'replica' || master?.kind !== 'master' || master.at < failover.since) return failover;
  // Offsets are unknown if `ROLE` and `INFO` are denied.
  if (role.detail || master.detail || fitnessOf(t, address, role) !== 'fit') return failover;
  return role.offset < master.offset || failover.inSyncAt !== undefined
    ? failover
    : { ...failover, inSyncAt: now };
}

/** How long an unreachable former master is still polled. */
const forgetFormerMasterAfterMs = 60_000;

function recordFormerMaster(
  t: Topology,
  address: NodeAddress,
  role: NodeRole | Unreachable,
  now: number,
  emit: (change: Change) => void,
): Topology {
  const formerMaster = t.formerMasters.find((one) => sameAddress(one.address, address));
  if (formerMaster === undefined || t.master === undefined) return t;
  const forMs = now - formerMaster.since;
  const isUnknown = role.kind === 'unreachable' || role.detail === 'nothing';
  if (role.kind === 'master' && !isUnknown) emit({ type: 'stale-master', address, master: t.master, forMs });
  const done = role.kind === 'replica' || (isUnknown && forMs > forgetFormerMasterAfterMs);
  return done ? { ...t, formerMasters: t.formerMasters.filter((one) => one !== formerMaster) } : t;
}

function without<K, V>(map: ReadonlyMap<K, V>, key: K): Map<K, V> {
  const copy = new Map(map);
  copy.delete(key);
  return copy;
}
