import { addressKey, sameAddress, type NodeAddress } from '../address.ts';
import { majorityOf, nominations, voters, witnesses } from './consensus.ts';
import {
  announced,
  discoveryDueAt,
  failoverAtHand,
  isDenied,
  isInSight,
  mayBeTurnedBack,
  minoritySince,
  namedByMajority,
  phasesAtHand,
  promotionDueAt,
  provisionalSince,
  rivalOfProvisional,
  saysMaster,
  successorOf,
} from './evidence.ts';
import { fewReplicasMs, refusesWrites } from './few-replicas.ts';
import type { MoveReason } from './follower.ts';
import { lossOf } from './loss.ts';
import { holdOrRelease, nextHoldAt } from './holding.ts';
import { unfitToRead } from './replicas.ts';
import type { Change, Provisional, Succession, Topology } from './topology.ts';
import { watchList } from './watch-list.ts';

type Emit = (change: Change) => void;
type Rule = (topology: Topology, now: number, emit: Emit) => Topology;

/**
 * If the leader is lost and the sentinels have not agreed this long after a promotion, the leader has told nobody. A
 * leader asks the promoted replica for `INFO` each second and announces the new role at once, so an announcement comes
 * within 1.1 s or never.
 */
const announcementTimeoutMs = 1500;

/** Applies every rule once: first the rules that settle earlier decisions, then the rules that take new ones. */
export function decide(topology: Topology, now: number, emit: Emit): Topology {
  return rules.reduce((current, rule) => rule(current, now, emit), topology);
}

/** A provisional move is settled by a majority of the reachable sentinels; the config epoch follows theirs. */
const agree: Rule = (t) => {
  const heard = witnesses(t.sentinels);
  const ours = nominations(t.sentinels).find((one) => t.master && sameAddress(one.address, t.master));
  if (ours === undefined) return t;
  const agreed = ours.supporters.length * 2 > heard.length;
  const reset = t.verified && ours.supporters.length >= majorityOf(voters(t.sentinels).length);
  const configEpoch = reset || ours.configEpoch > t.configEpoch ? ours.configEpoch : t.configEpoch;
  return { ...t, configEpoch, provisional: agreed ? undefined : t.provisional };
};

/** Moves back to the majority's master if the leader gave a promotion up, or was lost before it told anybody. */
const undo: Rule = (t, now, emit) => {
  const rival = rivalOfProvisional(t);
  if (rival === undefined || t.provisional === undefined) return t;
  const due = t.provisional.aborted || now >= provisionalSince(t, t.provisional) + announcementTimeoutMs;
  if (!due || !saysMaster(t, rival.address, now)) return t;
  // Only a few sentinels may be left. They can move followers back, but not lower the epoch.
  const configEpoch = Math.max(t.configEpoch, rival.configEpoch);
  return move({ ...t, configEpoch }, rival.address, 'undone', undefined, now, emit);
};

/**
 * Moves as soon as the candidate says `master`, a second before the announcement. If a sentinel may demote the
 * candidate again, the move waits for the announcement.
 */
const promote: Rule = (t, now, emit) => {
  const failover = failoverAtHand(t);
  if (t.settings.switchOn === 'announcement' || !failover || failover.leaderLost) return t;
  const role = t.roles.get(addressKey(failover.candidate));
  if (failover.promotingSince === undefined || role === undefined || role.at < failover.promotingSince)
    return t;
  // A node that tells nothing of its role is the master when it is announced.
  if (!saysMaster(t, failover.candidate, now) || (role.kind === 'master' && role.told === 'nothing'))
    return t;
  // Without a hold, writes would go to the old master until the announcement.
  if (t.settings.holdTimeoutMs !== undefined && mayBeTurnedBack(t, failover)) return t;
  return move(t, failover.candidate, 'promotion', provisionalOn(t, failover.leader, now), now, emit);
};

/** The highest config epoch names the master, and the master confirms it. */
const announce: Rule = (t, now, emit) => {
  const best = announced(t, now);
  if (best === undefined || !saysMaster(t, best.address, now)) return t;
  const agreed = best.supporters.length * 2 > witnesses(t.sentinels).length;
  const provisional = agreed ? undefined : provisionalOn(t, best.supporters[0] ?? '', now);
  const reason = t.provisional ? 'undone' : 'announcement';
  return move({ ...t, configEpoch: best.configEpoch }, best.address, reason, provisional, now, emit);
};

/** Somebody may demote a master without the sentinels. The demoted node then names its new master. */
const followDemotion: Rule = (t, now, emit) => {
  const successor = successorOf(t);
  return successor && saysMaster(t, successor, now)
    ? move(t, successor, 'demotion', undefined, now, emit)
    : t;
};

/** Ends a failover whose leader is lost, or whose abort was missed. */
const callOff: Rule = (t, now) => {
  const failover = t.failover;
  if (failover === undefined || t.master === undefined) return t;
  const denied = isDenied(t, failover);
  const silent = failover.leaderLost && now >= failover.since + announcementTimeoutMs;
  if (!(denied || silent) || !namedByMajority(t, t.master) || !saysMaster(t, t.master, now)) return t;
  return { ...t, failover: undefined, calledOff: 'confirmed' };
};

const watchMinority: Rule = (t, now, emit) => {
  const all = voters(t.sentinels);
  const reachable = all.filter(isInSight).length;
  const minority = minoritySince(t) <= now;
  if (minority !== t.minority) emit({ type: 'minority', minority, reachable, known: all.length });
  return { ...t, minority };
};

const countReplicas: Rule = (t, now) => {
  const lacksReplicas = refusesWrites(t, now);
  return lacksReplicas === t.lacksReplicas ? t : { ...t, lacksReplicas };
};

/** Reports a loss once the replication histories of the old and the new master are known. */
const countLoss: Rule = (t, _, emit) => {
  const { succession, master } = t;
  if (succession === undefined || master === undefined || succession.loss?.isFinal) return t;
  const loss = lossOf(t, succession);
  const known = succession.loss;
  if (loss === undefined || (known && known.bytes === loss.bytes && known.isFinal === loss.isFinal)) return t;
  emit({ type: 'loss', from: succession.from, to: master, loss });
  return { ...t, succession: { ...succession, loss } };
};

/** Forgets the answers of nodes that are not asked any more. */
const forgetRoles: Rule = (t, now) => {
  const watched = new Set(watchList(t, now).map(({ address }) => addressKey(address)));
  const kept = [...t.roles].filter(([key]) => watched.has(key));
  return kept.length === t.roles.size ? t : { ...t, roles: new Map(kept) };
};

const judgeReaders: Rule = (t, now) => {
  const unfit = unfitToRead(t, now);
  const isSame = unfit.length === t.unfit.length && unfit.every((one, index) => one === t.unfit[index]);
  return isSame ? t : { ...t, unfit };
};

const rules: readonly Rule[] = [
  agree,
  undo,
  promote,
  announce,
  followDemotion,
  callOff,
  watchMinority,
  countReplicas,
  holdOrRelease,
  countLoss,
  forgetRoles,
  judgeReaders,
];

function move(
  t: Topology,
  to: NodeAddress,
  reason: MoveReason,
  provisional: Provisional | undefined,
  now: number,
  emit: Emit,
): Topology {
  const phases = { promotedAt: now, ...phasesAtHand(t), movedAt: now };
  emit({ type: 'move', from: t.master, to, reason, phases });
  const retired = [...t.retired, ...(t.master ? [{ address: t.master, since: now }] : [])];
  return {
    ...t,
    master: to,
    verified: true,
    provisional,
    failover: undefined,
    hold: undefined,
    occasions: [],
    succession: t.master && successionOf(t, t.master, to, now),
    retired: retired.filter((one) => !sameAddress(one.address, to)),
    abandoned: reason === 'undone' || reason === 'demotion' ? t.master : undefined,
    phases,
  };
}

function successionOf(t: Topology, from: NodeAddress, to: NodeAddress, now: number): Succession {
  const role = t.roles.get(addressKey(to));
  const replication = role?.kind === 'master' ? role : {};
  return { from, since: now, replication, loss: undefined, refusedAt: undefined };
}

function provisionalOn(t: Topology, leader: string, now: number): Provisional {
  return { leader, leaderLost: false, aborted: false, since: now, epochBefore: t.configEpoch };
}

/** When a decision is due though nothing happens; `Infinity` if never. */
export function nextDeadline(t: Topology, now: number): number {
  const due = [
    t.master ? Infinity : discoveryDueAt(t, now),
    t.hold?.until ?? Infinity,
    t.provisional ? provisionalSince(t, t.provisional) + announcementTimeoutMs : Infinity,
    t.failover ? t.failover.since + announcementTimeoutMs : Infinity,
    t.failover ? promotionDueAt(t, t.failover) : Infinity,
    nextHoldAt(t),
    t.lacksReplicas && t.succession ? t.succession.since + fewReplicasMs : Infinity,
    t.minority ? Infinity : minoritySince(t),
  ];
  return Math.min(...due.filter((at) => at > now));
}
