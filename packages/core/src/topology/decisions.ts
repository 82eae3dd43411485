import { addressKey, sameAddress, type NodeAddress } from '../address.ts';
import { majorityOf, reportedMasters, voters, reportingSentinels } from './consensus.ts';
import {
  announced,
  announcementTimeoutMs,
  activeFailover,
  leaderReportsNoFailover,
  isPromoted,
  isReachable,
  mayBeDemotedAgain,
  minoritySince,
  isReportedByMajority,
  promotionDueAt,
  provisionalSince,
  undoTarget,
  hasFreshMasterRole,
  successorOf,
} from './selectors.ts';
import { candidatePollDueAt } from './candidate-connections.ts';
import { earliestMoveAt } from './coordinated-failover.ts';
import { discoveryDueAt, mayDiscover } from './discovery.ts';
import { fewReplicasMs, updateShortage } from './few-replicas.ts';
import type { MoveReason } from './follower.ts';
import { recordMasterInstance } from './node-identity.ts';
import { isKnownOnlyToLeader, needsOtherSentinelUntil } from './leader-on-master-host.ts';
import { hasAllWritesOfDemotedMaster, lossOf } from './loss.ts';
import { noOffsets, replicatedThrough } from './offsets.ts';
import { discountStall, nextHeartbeatAt } from './hold-clock.ts';
import { holdOrRelease, nextHoldAt } from './holding.ts';
import { countPromotableReplicas, unusableReadNodes } from './replicas.ts';
import type { Change, Provisional, MasterChange, Topology, Observation } from './topology.ts';
import { pollTargets } from './poll-targets.ts';
import { phasesAtMove, promotionOf } from './promotion.ts';
import { record, resumeFailover } from './observations.ts';
import { reportRestart, restartReportDueAt } from './restart.ts';
import { detectPromotion } from './unannounced-promotion.ts';

/*
 * Sentinel's events can be late, missing or out of order, so no rule reacts to an event. After each observation, all rules
 * run in a fixed order on the recorded state. Traffic moves only to a node that has just confirmed the role `master`.
 */

type Emit = (change: Change) => void;
type Rule = (topology: Topology, now: number, emit: Emit) => Topology;

/** Applies each rule once. Rules that confirm or undo earlier decisions run first. */
export function decide(topology: Topology, now: number, emit: Emit): Topology {
  return rules.reduce((current, rule) => rule(current, now, emit), topology);
}

/** Confirms a provisional move once a majority of the reachable sentinels agrees, and adopts their config epoch. */
const confirmProvisional: Rule = (t) => {
  const reporting = reportingSentinels(t.sentinels);
  const ours = reportedMasters(t.sentinels).find((one) => t.master && sameAddress(one.address, t.master));
  if (ours === undefined) return t;
  const agreed = ours.supporters.length * 2 > reporting.length;
  const reset = t.verified && ours.supporters.length >= majorityOf(voters(t.sentinels).length);
  const configEpoch = reset || ours.configEpoch > t.configEpoch ? ours.configEpoch : t.configEpoch;
  return { ...t, configEpoch, provisional: agreed ? undefined : t.provisional };
};

/** Moves back to the majority's master if the leader aborted the failover, or disconnected before announcing it. */
const undoProvisional: Rule = (t, now, emit) => {
  const previous = undoTarget(t);
  if (previous === undefined || t.provisional === undefined) return t;
  const due = t.provisional.aborted || now >= provisionalSince(t, t.provisional) + announcementTimeoutMs;
  if (!due || !hasFreshMasterRole(t, previous.address, now)) return t;
  // The reachable sentinels may be a minority. They can move clients back, but must not lower the epoch.
  const configEpoch = Math.max(t.configEpoch, previous.configEpoch);
  return move({ ...t, configEpoch }, previous.address, 'undone', undefined, now, emit);
};

/**
 * Moves as soon as the candidate reports the role `master`, about a second before the announcement. If another
 * sentinel may demote the candidate again, or the leader may be stopped, the move waits for the announcement.
 */
const followPromotion: Rule = (t, now, emit) => {
  const failover = activeFailover(t);
  if (t.settings.switchOn === 'announcement' || !failover || failover.leaderLost) return t;
  if (!isPromoted(t, failover) || !hasFreshMasterRole(t, failover.candidate, now)) return t;
  // If the node's role cannot be queried, only the announcement counts.
  const role = t.roles.get(addressKey(failover.candidate));
  if (role?.kind === 'master' && role.detail === 'nothing') return t;
  // With holds disabled, waiting would send writes to the old master until the announcement.
  if (t.settings.holdTimeoutMs !== undefined && mayBeDemotedAgain(t, failover)) return t;
  if (now < needsOtherSentinelUntil(t)) return t;
  return move(t, failover.candidate, 'promotion', provisionalOn(t, failover.leader, now), now, emit);
};

/** Moves to the master with the highest config epoch, once that node confirms its role. */
const followAnnouncement: Rule = (t, now, emit) => {
  const best = announced(t, now);
  if (best === undefined || !hasFreshMasterRole(t, best.address, now)) return t;
  if (isKnownOnlyToLeader(t, best) && now < needsOtherSentinelUntil(t)) return t;
  const agreed = best.supporters.length * 2 > reportingSentinels(t.sentinels).length;
  const provisional = agreed ? undefined : provisionalOn(t, best.supporters[0] ?? '', now);
  const reason = t.provisional ? 'undone' : 'announcement';
  return move({ ...t, configEpoch: best.configEpoch }, best.address, reason, provisional, now, emit);
};

/** Follows a manual `REPLICAOF` that bypassed the sentinels: the demoted node reports its new master. */
const followDemotion: Rule = (t, now, emit) => {
  const successor = successorOf(t);
  return successor && hasFreshMasterRole(t, successor, now)
    ? move(t, successor, 'demotion', undefined, now, emit)
    : t;
};

const moveRules: readonly Rule[] = [followPromotion, followAnnouncement, followDemotion];

const followNewMaster: Rule = (t, now, emit) => {
  if (t.master === undefined) return mayDiscover(t, now) ? discover(t, now, emit) : t;
  return now < earliestMoveAt(t) ? t : moveRules.reduce((current, rule) => rule(current, now, emit), t);
};

/**
 * Adopts the first master as a resolver would that had been running all along: with the config epoch that preceded a
 * failover in progress, and without forgetting that failover.
 */
const discover: Rule = (t, now, emit) => {
  const [best, rival] = reportedMasters(t.sentinels);
  const current = resumeFailover({ ...t, configEpoch: best?.configEpoch ?? 0 }, now);
  const promoted = followPromotion(current, now, emit);
  if (promoted.master) return promoted;
  const adopted = followAnnouncement({ ...t, configEpoch: rival?.configEpoch ?? 0 }, now, emit);
  if (adopted.master === undefined) return t;
  const { failover, failoverStart } = t;
  const resumed = resumeFailover({ ...adopted, failover, failoverStart, phases: t.phases }, now);
  return resumed.failover || resumed.failoverStart ? resumed : adopted;
};

/** Discards a failover whose leader disconnected, or whose abort event was missed. */
const expireFailover: Rule = (t, now) => {
  const failover = t.failover;
  if (failover === undefined || t.master === undefined) return t;
  const isOver = leaderReportsNoFailover(t, failover);
  const isOverdue = failover.leaderLost && now >= failover.since + announcementTimeoutMs;
  if (!(isOver || isOverdue) || !isReportedByMajority(t, t.master) || !hasFreshMasterRole(t, t.master, now))
    return t;
  return { ...t, failover: undefined, cancelReason: 'confirmed' };
};

/** A leader selects the candidate within two ticks of winning the election. */
const selectionTimeoutMs = 1000;

const expireFailoverStart: Rule = (t, now) =>
  t.failoverStart && now >= t.failoverStart.at + selectionTimeoutMs
    ? { ...t, failoverStart: undefined, cancelReason: 'confirmed' }
    : t;

const updateMinority: Rule = (t, now, emit) => {
  const all = voters(t.sentinels);
  const reachable = all.filter(isReachable).length;
  // Sentinels that are discovered during a partition get a grace period, which must not end the minority state.
  const minority = t.minority ? reachable < majorityOf(all.length) : minoritySince(t) <= now;
  if (minority !== t.minority) emit({ type: 'minority', minority, reachable, known: all.length });
  return { ...t, minority };
};

const updatePromotableReplicas: Rule = (t) => {
  const promotableReplicas = countPromotableReplicas(t);
  return promotableReplicas === t.promotableReplicas ? t : { ...t, promotableReplicas };
};

/** Reports a loss once the replication histories of the old and the new master are known. */
const reportLoss: Rule = (t, _, emit) => {
  const { masterChange, master } = t;
  if (masterChange === undefined || master === undefined || masterChange.loss?.isFinal) return t;
  const loss = lossOf(t, masterChange);
  const known = masterChange.loss;
  if (loss === undefined) return t;
  if (!known || known.bytes !== loss.bytes || known.isFinal !== loss.isFinal)
    emit({ type: 'loss', from: masterChange.from, to: master, loss });
  else if (known.countedThrough === loss.countedThrough) return t;
  return { ...t, masterChange: { ...masterChange, loss } };
};

/** Removes the roles of nodes that are no longer polled. */
const pruneRoles: Rule = (t, now) => {
  const monitored = new Set(pollTargets(t, now).map(({ address }) => addressKey(address)));
  const kept = [...t.roles].filter(([key]) => monitored.has(key));
  return kept.length === t.roles.size ? t : { ...t, roles: new Map(kept) };
};

const updateUnusableReadNodes: Rule = (t, now) => {
  const unfit = unusableReadNodes(t, now);
  const isSame = unfit.length === t.unfit.length && unfit.every((one, index) => one === t.unfit[index]);
  return isSame ? t : { ...t, unfit };
};

const rules: readonly Rule[] = [
  confirmProvisional,
  undoProvisional,
  followNewMaster,
  expireFailover,
  expireFailoverStart,
  detectPromotion,
  updateMinority,
  updateShortage,
  updatePromotableReplicas,
  holdOrRelease,
  reportRestart,
  reportLoss,
  pruneRoles,
  updateUnusableReadNodes,
];

function move(
  t: Topology,
  to: NodeAddress,
  reason: MoveReason,
  provisional: Provisional | undefined,
  now: number,
  emit: Emit,
): Topology {
  const promotion = promotionOf(t, to);
  const phases = phasesAtMove(t, promotion, now);
  const hasAllWrites = hasAllWritesOfDemotedMaster(t, to);
  const proof = {
    replicatedThrough: hasAllWrites ? Infinity : replicatedThrough(t, to),
    hasAllWrites,
    heldSince: t.hold?.heldSince,
  };
  emit({ type: 'move', from: t.master, to, reason, phases, promotion, ...proof });
  const formerMasters = [...t.formerMasters, ...(t.master ? [{ address: t.master, since: now }] : [])];
  const moved: Topology = {
    ...t,
    master: to,
    masterInstance: undefined,
    offsets: noOffsets,
    failoverStart: undefined,
    verified: true,
    provisional,
    failover: undefined,
    hold: undefined,
    holdCauses: [],
    shortage: undefined,
    masterChange: t.master && masterChangeOf(t, t.master, to, now),
    formerMasters: formerMasters.filter((one) => !sameAddress(one.address, to)),
    abandoned: reason === 'undone' || reason === 'demotion' ? t.master : undefined,
    phases,
  };
  const role = t.roles.get(addressKey(to));
  return role?.kind === 'master' ? recordMasterInstance(moved, to, role, now, emit) : moved;
}

function masterChangeOf(t: Topology, from: NodeAddress, to: NodeAddress, now: number): MasterChange {
  const role = t.roles.get(addressKey(to));
  const replication = role?.kind === 'master' ? role : {};
  const { hasOldMasterSurvived } = promotionOf(t, to);
  return { from, since: now, replication, loss: undefined, hasOldMasterSurvived };
}

function provisionalOn(t: Topology, leader: string, now: number): Provisional {
  return { leader, leaderLost: false, aborted: false, since: now, epochBefore: t.configEpoch };
}

/** When `step()` must run next even without an observation; `Infinity` if never. */
export function nextDeadline(t: Topology, now: number): number {
  const heartbeatAt = nextHeartbeatAt(t);
  return Math.min(nextTimeout(t, now), heartbeatAt > now ? heartbeatAt : Infinity);
}

/** When the outcome of a rule can next change without an observation. */
export function nextTimeout(t: Topology, now: number): number {
  const due = [
    t.master ? Infinity : discoveryDueAt(t),
    t.hold?.until ?? Infinity,
    t.provisional ? provisionalSince(t, t.provisional) + announcementTimeoutMs : Infinity,
    t.failover ? t.failover.since + announcementTimeoutMs : Infinity,
    t.failover ? promotionDueAt(t, t.failover) : Infinity,
    t.failover ? candidatePollDueAt(t, t.failover) : Infinity,
    t.failoverStart ? t.failoverStart.at + selectionTimeoutMs : Infinity,
    earliestMoveAt(t),
    needsOtherSentinelUntil(t),
    nextHoldAt(t),
    t.shortage ? t.shortage.since + fewReplicasMs : Infinity,
    restartReportDueAt(t),
    t.minority ? Infinity : minoritySince(t),
  ];
  return Math.min(...due.filter((at) => at > now));
}

/** The entry point of `topology/`: a pure function that returns the next topology and the changes to apply. */
export function step(topology: Topology, observation: Observation, now: number): [Topology, Change[]] {
  const changes: Change[] = [];
  const emit = (change: Change): void => void changes.push(change);
  return [decide(record(discountStall(topology, now), observation, now, emit), now, emit), changes];
}
