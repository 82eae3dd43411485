import { addressKey, sameAddress, type NodeAddress } from '../../packages/core/src/address.ts';
import type { Report } from '../../packages/core/src/topology/replies/sentinel-messages.ts';
import { reportingSentinels } from '../../packages/core/src/topology/state/consensus.ts';
import type { Follower } from '../../packages/core/src/topology/state/follower.ts';
import type { Change, Observation, Topology } from '../../packages/core/src/topology/state/topology.ts';
import { realSubject, type Subject } from './client/load-core.ts';
import type { Invariant } from './checkers/invariants.ts';
import {
  deniedSentinelMaster,
  durableStartInFailover,
  factoryReadAfterFreeze,
  lateAnnouncement,
  loneReadAfterFreeze,
  longStall,
  otherReplicaReturns,
  promotedReplicaReturns,
  replicaReturnsBesideBackup,
  returnToFormerMaster,
  returnWithinStall,
  sentinelSetUpAgain,
  stallAfterHiddenStart,
  stallAtSecondSelection,
  stallIntoHiddenFailover,
  streamReadAfterFreeze,
  twoStallsInHiddenFailover,
  unreachableEarlierLeader,
  unsynchronizedFormerMaster,
} from './findings.ts';
import type { Kind } from './kinds.ts';

/** A deliberately broken version of the code under test, and the invariant that it violates. */
export interface Mutant {
  readonly what: string;
  readonly breaks: Invariant;
  readonly subject: Subject;
  /** The only kind of history that detects it. */
  readonly kind?: Kind;
  /** Narrows a search that would take long. */
  readonly fixed?: object;
  /** A seed that finds a rare violation early. */
  readonly seed?: number;
}

const { step, Followers, SendCheck, mayDeliverRuns, outcomesOf, actionsFor, awaitsAnnouncement, refusalOf } =
  realSubject;

type Step = typeof step;

/** Replaces `step()`. */
const withStep = (replacement: Step): Subject => ({ ...realSubject, step: replacement });

/** Switches a rule off by ignoring its effect. */
const without = (matches: (change: Change, before: Topology) => boolean): Subject =>
  withStep((before, observation, now) => {
    const [after, changes] = step(before, observation, now);
    return changes.some((change) => matches(change, before)) ? [before, []] : [after, changes];
  });

const rewritingChanges = (rewrite: (change: Change) => Change[]): Subject =>
  withStep((before, observation, now) => {
    const [after, changes] = step(before, observation, now);
    return [after, changes.flatMap(rewrite)];
  });

const rewritingObservations = (
  rewrite: (observation: Observation, before: Topology) => Observation,
): Subject => withStep((before, observation, now) => step(before, rewrite(observation, before), now));

const rewritingReports = (rewrite: (report: Report, before: Topology) => Partial<Report>): Subject =>
  rewritingObservations((one, before) =>
    one.type === 'report' ? { ...one, report: { ...one.report, ...rewrite(one.report, before) } } : one,
  );

/** Keeps traffic on this master until it is demoted, by hiding the failover that replaces it. */
const stayingOn = (host: string): Subject =>
  rewritingObservations((one, { master, roles, provisional, configEpoch }) => {
    if (master?.host !== host || provisional || roles.get(addressKey(master))?.kind === 'replica') return one;
    if (one.type === 'notice') return { type: 'tick' };
    if (one.type !== 'report') return one;
    return {
      ...one,
      report: { ...one.report, master, configEpoch, replicas: [], leading: false, failover: undefined },
    };
  });

/** Pretends that this node has just reported the role `master`. */
const assumingMaster = (candidateIn: (observation: Observation) => NodeAddress | undefined): Subject =>
  withStep((before, observation, now) => {
    const [after, changes] = step(before, observation, now);
    const address = candidateIn(observation);
    if (address === undefined) return [after, changes];
    const [assumed, more] = step(after, { type: 'role', address, role: { kind: 'master', offset: 0 } }, now);
    return [assumed, [...changes, ...more]];
  });

/** Changes what the engine concludes about the commands in flight at a move. */
const concluding = (outcome: 'has-run' | 'may-have-run' | 'not-run'): Subject => ({
  ...realSubject,
  outcomesOf: (exchanges, evidence) =>
    outcomesOf(exchanges, evidence).map((one) =>
      one.exchange.reply?.isComplete ? { ...one, outcome } : one,
    ),
});

const neverCountingAgain = withStep((before, observation, now) => {
  const [after, changes] = step(before, observation, now);
  const promotableReplicas = Math.min(before.promotableReplicas || Infinity, after.promotableReplicas);
  return [{ ...after, promotableReplicas }, changes];
});

class PassesEveryCall extends SendCheck {
  override hasPassed(): boolean {
    return true;
  }
}

class IgnoresUnfollow extends Followers {
  override add(follower: Follower): () => void {
    super.add(follower);
    return () => {};
  }
}

const ignoringSilence = withStep((before, observation, now) =>
  step({ ...before, settings: { ...before.settings, stallTimeoutMs: 2000 } }, observation, now),
);

/** A failover without a known leader is given up after 1.5 s. */
const forgettingLostLeader = withStep((before, observation, now) => {
  const failover = before.failover?.leaderLost
    ? { ...before.failover, leader: '', wasLeaderSilent: false }
    : before.failover;
  return step({ ...before, failover }, observation, now);
});

const notCountingCandidate = withStep((before, observation, now) => {
  const [after, changes] = step(before, observation, now);
  return [after.failover && !after.hold ? { ...after, promotableReplicas: 1 } : after, changes];
});

const movingEarly = { options: { switchOn: 'promotion' } };

const alwaysMovingEarly = withStep((before, observation, now) =>
  step({ ...before, settings: { ...before.settings, switchOn: 'promotion' } }, observation, now),
);

const leaderCutOffBeforeAnnouncement = {
  options: { switchOn: 'announcement' },
  leader: 's3',
  target: 'leader',
  fault: 'drop packets',
  phase: '+failover-state-wait-promotion',
  faultAtMs: 300,
  faultMs: 12_000,
};

const hungCandidate = { cause: 'planned', target: 'candidate', fault: 'freeze', faultAtMs: 0, faultMs: 3800 };

const leaderLostAfterPromotion = { target: 'leader', fault: 'crash', phase: '+promoted-slave' };

export const mutants: readonly Mutant[] = [
  {
    what: 'an event is trusted without ROLE',
    breaks: 'no move without ROLE',
    subject: assumingMaster((observation) =>
      observation.type === 'notice' && observation.notice.kind === 'failover'
        ? observation.notice.candidate
        : undefined,
    ),
  },
  {
    what: 'a report is trusted without ROLE',
    breaks: 'no move without ROLE',
    subject: assumingMaster((observation) =>
      observation.type === 'report' ? observation.report.master : undefined,
    ),
  },
  {
    what: 'followers are not notified of a move',
    breaks: 'one master',
    subject: rewritingChanges((change) => (change.type === 'move' && change.from ? [] : [change])),
  },
  {
    what: 'no timer is ever set',
    breaks: 'holds end',
    subject: { ...realSubject, nextDeadline: () => Infinity },
  },
  {
    what: 'a hold has no timeout',
    breaks: 'holds end',
    subject: without((change) => change.type === 'release' && change.reason === 'deadline'),
  },
  {
    what: 'an expired hold starts again',
    breaks: 'holds end',
    subject: withStep((before, observation, now) => step({ ...before, holdCauses: [] }, observation, now)),
  },
  {
    what: 'a last poll of the candidate does not count if it times out',
    breaks: 'holds end',
    kind: 'late',
    fixed: { target: 'candidate', fault: 'freeze', phase: '+selected-slave', limitMs: 20_000 },
    subject: rewritingObservations((one, { hold }) =>
      hold?.kind === 'expired' && one.type === 'role' && one.role.kind === 'unreachable'
        ? { ...one, askedAt: -Infinity }
        : one,
    ),
  },
  {
    what: "a leader's confirmation still counts after the promotion is undone",
    breaks: 'holds end',
    kind: 'late',
    fixed: { ...leaderLostAfterPromotion, limitMs: 25_000 },
    subject: {
      ...realSubject,
      awaitsAnnouncement: (topology, successor) =>
        topology.failover?.confirmedAt !== undefined || awaitsAnnouncement(topology, successor),
    },
  },
  {
    what: 'the role of a candidate is forgotten whenever it shows that the promotion is undone',
    breaks: 'holds end',
    kind: 'late',
    fixed: { ...leaderLostAfterPromotion, limitMs: 25_000 },
    subject: withStep((before, observation, now) => {
      const { failover } = before;
      const isDemoted = observation.type === 'role' && observation.role.kind === 'replica';
      if (!isDemoted || !failover?.confirmedAt || !sameAddress(observation.address, failover.candidate))
        return step(before, observation, now);
      const roles = new Map([...before.roles].filter(([key]) => key !== addressKey(failover.candidate)));
      return step(
        { ...before, roles, failover: { ...failover, promotedAt: undefined } },
        { type: 'tick' },
        now,
      );
    }),
  },
  {
    what: 'a promotion whose leader is lost is awaited forever',
    breaks: 'holds end',
    kind: 'late',
    fixed: { ...leaderLostAfterPromotion, hidesCandidate: true, limitMs: 40_000 },
    subject: withStep((before, observation, now) => {
      const failover = before.failover?.promotedAt
        ? { ...before.failover, promotedAt: now }
        : before.failover;
      return step({ ...before, failover }, observation, now);
    }),
  },
  {
    what: 'followers are not notified of a release',
    breaks: 'calls in order',
    subject: rewritingChanges((change) => (change.type === 'release' ? [] : [change])),
  },
  {
    what: 'followers are notified of a hold twice',
    breaks: 'calls in order',
    subject: rewritingChanges((change) => (change.type === 'hold' ? [change, change] : [change])),
  },
  {
    what: 'followers are called after unfollow()',
    breaks: 'nothing after unfollow',
    subject: { ...realSubject, Followers: IgnoresUnfollow },
  },
  {
    what: 'the config epoch follows the latest report',
    breaks: 'epochs only go up',
    subject: withStep((before, observation, now) => {
      const configEpoch = observation.type === 'report' ? observation.report.configEpoch : before.configEpoch;
      return step({ ...before, configEpoch }, observation, now);
    }),
  },
  {
    what: 'announcements are not followed',
    breaks: 'ends on the master',
    subject: without(
      (change, { master }) =>
        change.type === 'move' && master !== undefined && change.reason === 'announcement',
    ),
  },
  {
    what: 'promotions are never undone',
    breaks: 'ends on the master',
    subject: without((change) => change.type === 'move' && ['undone', 'demotion'].includes(change.reason)),
  },
  {
    what: 'reports are not read once there is a master',
    breaks: 'ends on the master',
    subject: rewritingObservations((observation, { master }) =>
      master && observation.type === 'report' ? { type: 'tick' } : observation,
    ),
  },
  {
    what: 'readers leave any replica that one sentinel reports as down',
    breaks: 'readers stay',
    kind: 'fuzz',
    subject: withStep((before, observation, now) => {
      const [after, changes] = step(before, observation, now);
      const seenReplicas = [...after.sentinels.values()].flatMap(({ report }) => report?.replicas ?? []);
      const isDown = (address: NodeAddress): boolean =>
        seenReplicas.some((one) => one.isDown && sameAddress(one, address));
      return [{ ...after, unfit: after.readers.filter(isDown) }, changes];
    }),
  },
  {
    what: 'a loss is reported after the final one',
    breaks: 'final loss is last',
    subject: withStep((before, observation, now) => {
      const [after, changes] = step(before, observation, now);
      const { masterChange, master } = after;
      if (!masterChange?.loss?.isFinal || master === undefined || observation.type !== 'role')
        return [after, changes];
      return [
        after,
        [...changes, { type: 'loss', from: masterChange.from, to: master, loss: masterChange.loss }],
      ];
    }),
  },
  {
    what: 'any sentinel at a known address is accepted',
    breaks: 'writes reach our master',
    subject: { ...realSubject, admit: (membership) => [membership, 'member'] },
  },
  {
    what: 'run IDs are not compared',
    breaks: 'writes reach our master',
    subject: { ...realSubject, isForeignNode: () => false },
  },
  {
    what: 'traffic returns to a replaced master',
    breaks: 'writes reach our master',
    kind: 'partition',
    subject: withStep((before, observation, now) => {
      const [after, changes] = step(before, observation, now);
      return [after.hold?.kind === 'replaced' ? { ...after, hold: undefined } : after, changes];
    }),
  },
  {
    what: 'discovery forgets a failover in progress',
    breaks: 'no write after the promotion',
    kind: 'start',
    subject: rewritingReports((_, { master }) => (master ? {} : { leading: false, failover: undefined })),
  },
  {
    what: 'a promoted replica goes unnoticed while its leader is unreachable',
    breaks: 'no write after the promotion',
    kind: 'start',
    subject: withStep((before, observation, now) => {
      const [after, changes] = step(before, observation, now);
      const isDetected = after.failover?.leader === '' && before.failover?.leader !== '';
      return isDetected && before.master ? [before, []] : [after, changes];
    }),
  },
  {
    what: 'replies count as safe for 5 ms too long',
    breaks: 'safeUntil is never late',
    kind: 'planned',
    subject: { ...realSubject, safeUntil: (topology) => realSubject.safeUntil(topology) + 5 },
  },
  {
    what: "the leader's distance is ignored",
    breaks: 'safeUntil is never late',
    kind: 'planned',
    subject: withStep((before, observation, now) =>
      step(before, observation.type === 'report' ? { ...observation, askedAt: now } : observation, now),
    ),
  },
  {
    what: 'an event that is read after a stall counts as new',
    breaks: 'safeUntil is never late',
    kind: 'planned',
    subject: rewritingObservations((observation) =>
      observation.type === 'notice' ? { ...observation, lateMs: 0 } : observation,
    ),
  },
  {
    what: 'an early move never expires',
    breaks: 'traffic survives',
    kind: 'interrupted',
    fixed: movingEarly,
    seed: 7,
    subject: withStep((before, observation, now) => {
      const provisional = before.provisional && { ...before.provisional, expiresAt: Infinity };
      return step({ ...before, provisional }, observation, now);
    }),
  },
  {
    what: 'a master that returns gets the queue before any sentinel has replied',
    breaks: 'no write is lost',
    kind: 'partition',
    seed: 4,
    // Forgetting the outage skips both the hold and the confirmation by replicas.
    subject: withStep((before, observation, now) => {
      const [next, changes] = step(before, observation, now);
      if (reportingSentinels(next.sentinels).length > 0) return [next, changes];
      const roles = new Map([...next.roles].filter(([, { kind }]) => kind !== 'unreachable'));
      return [{ ...next, roles, returnedAt: undefined }, changes];
    }),
  },
  {
    what: 'a replaced master is used again once the sentinels are lost',
    breaks: 'no write is lost',
    kind: 'partition',
    seed: 11,
    subject: withStep((before, observation, now) => {
      const holdCauses = before.holdCauses.filter(({ kind }) => kind !== 'replaced');
      return step({ ...before, holdCauses }, observation, now);
    }),
  },
  {
    what: "a leader on the master's host is followed at the promotion",
    breaks: 'no move is undone',
    kind: 'eviction',
    fixed: movingEarly,
    subject: rewritingObservations((observation) => {
      if (observation.type === 'report')
        return { ...observation, report: { ...observation.report, peers: [] } };
      if (observation.type !== 'sentinel') return observation;
      return { ...observation, view: { ...observation.view, address: { host: 'elsewhere', port: 1 } } };
    }),
  },
  {
    what: 'every reply of the old master is delivered',
    breaks: 'no write is lost',
    kind: 'planned',
    subject: concluding('has-run'),
  },
  {
    what: 'every reply of the old master is delivered after a stall that outlasts the hold',
    breaks: 'no write is lost',
    kind: 'planned',
    fixed: longStall,
    subject: concluding('has-run'),
  },
  {
    what: 'traffic moves early to a candidate that a sentinel will demote again',
    breaks: 'no write is lost',
    kind: 'planned',
    fixed: movingEarly,
    subject: rewritingReports(() => ({ undemoted: [] })),
  },
  {
    what: 'traffic moves early to a former master, although it should wait for the announcement',
    breaks: 'no write is lost',
    fixed: returnToFormerMaster,
    subject: alwaysMovingEarly,
  },
  {
    what: 'a report from before the selection allows an early move to a former master',
    breaks: 'no write is lost',
    kind: 'planned',
    fixed: { ...stallAtSecondSelection, ...movingEarly },
    // Without `isMaster`, `mayBeDemotedAgain()` has only `undemoted`, which is outdated after a stall.
    subject: rewritingReports(({ replicas }) => ({
      replicas: replicas.map(({ ...copy }) => {
        delete copy.isMaster;
        return copy;
      }),
    })),
  },
  {
    what: 'the old master is used long after a failover whose leader was unreachable',
    breaks: 'no write is lost',
    fixed: unreachableEarlierLeader,
    subject: stayingOn('A'),
  },
  {
    what: 'the old master is used long after an outage in which a sentinel was set up again',
    breaks: 'no write is lost',
    fixed: sentinelSetUpAgain,
    subject: stayingOn('A'),
  },
  {
    what: 'the old master is used after a former master is promoted without having synchronized',
    breaks: 'no write is lost',
    fixed: unsynchronizedFormerMaster,
    subject: stayingOn('B'),
  },
  {
    what: 'the old master is used long after an announcement that follows an expired hold',
    breaks: 'no write is lost',
    fixed: lateAnnouncement,
    subject: stayingOn('A'),
  },
  {
    what: 'a report without SENTINEL MASTER counts as proof that no failover runs',
    breaks: 'no write is lost',
    kind: 'planned',
    fixed: { ...deniedSentinelMaster, start: undefined },
    subject: rewritingReports(() => ({ isComplete: true })),
  },
  {
    what: 'a client that starts without SENTINEL MASTER uses the old master long after the announcement',
    breaks: 'no write is lost',
    kind: 'planned',
    fixed: { ...deniedSentinelMaster, start: { after: '+try-failover', delayMs: 0 } },
    subject: stayingOn('A'),
  },
  {
    what: 'a client that starts without SENTINEL MASTER and then stalls keeps the old master',
    breaks: 'no write is lost',
    kind: 'planned',
    fixed: stallAfterHiddenStart,
    subject: stayingOn('A'),
  },
  {
    what: 'a client without SENTINEL MASTER keeps the old master after a stall through the announcement',
    breaks: 'no write is lost',
    kind: 'planned',
    fixed: { ...longStall, setup: deniedSentinelMaster.setup, start: undefined },
    subject: stayingOn('A'),
  },
  {
    what: 'two stalls without SENTINEL MASTER keep a client on the old master',
    breaks: 'no write is lost',
    kind: 'planned',
    fixed: { ...twoStallsInHiddenFailover, start: undefined },
    subject: stayingOn('A'),
  },
  {
    what: 'a new durable client ignores the failover that SENTINEL MASTER reports',
    breaks: 'no write is lost',
    kind: 'planned',
    fixed: durableStartInFailover,
    subject: rewritingReports(() => ({ leading: false, failover: undefined })),
  },
  {
    what: 'a stream without WAIT keeps the old master after a stall through the announcement',
    breaks: 'no write is lost',
    kind: 'planned',
    fixed: { ...longStall, setup: { ...longStall.setup, deniesWait: true }, start: undefined },
    subject: stayingOn('A'),
  },
  {
    what: 'a client that stalls into a second failover without SENTINEL MASTER ignores its announcement',
    breaks: 'no write is lost',
    kind: 'planned',
    fixed: { ...stallIntoHiddenFailover, start: undefined },
    subject: stayingOn('B'),
  },
  {
    what: 'the config epoch is ignored when the first master is promoted again within one stall',
    breaks: 'no write is lost',
    kind: 'planned',
    fixed: { ...returnWithinStall, start: undefined },
    subject: rewritingReports(() => ({ configEpoch: 0 })),
  },
  {
    what: 'a handover is followed without a hold or a confirmation',
    breaks: 'no write is lost',
    kind: 'handover',
    subject: { ...realSubject, isHandedOver: () => false },
  },
  {
    what: 'no replica confirms the writes after a handover',
    breaks: 'no write is lost',
    kind: 'handover',
    subject: { ...realSubject, isHandoverPending: () => false },
  },
  {
    what: 'every write that waits for a move is resent',
    breaks: 'a write runs once',
    kind: 'planned',
    subject: concluding('not-run'),
  },
  {
    what: 'replication offsets are ignored',
    breaks: 'only a pause',
    kind: 'planned',
    subject: concluding('may-have-run'),
  },
  {
    what: 'a replica that the sentinels cannot reach is not counted',
    breaks: 'no write is lost',
    subject: rewritingObservations((observation) =>
      observation.type === 'role' && observation.role.kind === 'master'
        ? { ...observation, role: { ...observation.role, silent: observation.role.online ?? [] } }
        : observation,
    ),
  },
  {
    what: 'a replica confirms in place of another long after its return',
    breaks: 'no write is lost',
    fixed: otherReplicaReturns,
    subject: neverCountingAgain,
  },
  {
    what: 'a replica that was down is not counted long after its return, and is promoted',
    breaks: 'no write is lost',
    fixed: promotedReplicaReturns,
    subject: neverCountingAgain,
  },
  {
    what: 'a backup confirms alone after the promotable replica has returned',
    breaks: 'no write is lost',
    fixed: replicaReturnsBesideBackup,
    subject: neverCountingAgain,
  },
  {
    what: 'a promoted replica is not counted once its leader is cut off',
    breaks: 'no write is lost',
    kind: 'interrupted',
    fixed: { cause: 'planned', target: 'leader', fault: 'isolate', faultAtMs: 200 },
    seed: 5,
    subject: rewritingReports(({ replicas }) => ({ replicas: replicas.filter((one) => !one.isExcluded) })),
  },
  {
    what: 'a candidate that is down is not counted, although its leader still waits for it',
    breaks: 'no write is lost',
    kind: 'interrupted',
    fixed: { ...hungCandidate, options: { hold: { timeoutMs: 3300 } } },
    seed: 18,
    subject: notCountingCandidate,
  },
  {
    what: 'a silent candidate gets only 2 s',
    breaks: 'no write is lost',
    kind: 'late',
    fixed: { target: 'candidate', fault: 'freeze', phase: '+selected-slave', limitMs: 6000 },
    subject: ignoringSilence,
  },
  {
    what: 'a silent leader gets only 2 s',
    breaks: 'no write is lost',
    kind: 'interrupted',
    fixed: { ...hungCandidate, target: 'leader', isAtSave: true, faultMs: 3000, startMs: -400 },
    subject: forgettingLostLeader,
  },
  {
    what: 'traffic returns to the old master before a leader has restarted with its promotion',
    breaks: 'no release after the promotion',
    kind: 'late',
    fixed: { ...leaderLostAfterPromotion, limitMs: 10_000 },
    subject: forgettingLostLeader,
  },
  {
    what: 'a silent leader is not awaited if the node on its host is silent too',
    breaks: 'no write is lost',
    kind: 'host',
    subject: {
      ...realSubject,
      awaitsAnnouncement: ({ failover, ...topology }, successor) =>
        awaitsAnnouncement({ ...topology, failover: failover && { ...failover, leader: '' } }, successor),
    },
  },
  {
    what: 'a candidate on a silent host is not counted, although its leader is reachable',
    breaks: 'no write is lost',
    kind: 'host',
    fixed: { leader: 's1', target: 'candidate', faultAtMs: 300, faultMs: 45_000 },
    subject: notCountingCandidate,
  },
  {
    what: 'traffic moves before the announcement to a replica whose leader is silent for 12 s',
    breaks: 'traffic survives',
    kind: 'host',
    fixed: leaderCutOffBeforeAnnouncement,
    subject: alwaysMovingEarly,
  },
  {
    what: 'a durable write is sent after its check has failed',
    breaks: 'no write without a replica',
    kind: 'shortage',
    subject: { ...realSubject, refusalOf: () => undefined },
  },
  {
    what: 'a resent write is refused as if it had not run',
    breaks: 'a refused write has not run',
    kind: 'shortage',
    fixed: {
      writers: [
        {
          client: 'durable',
          timeoutMs: 500,
          resends: true,
          reconnects: true,
          everyMs: 100,
          burst: 1,
          chain: 0,
        },
      ],
      startMs: -1000,
      dropsAtMs: 'write',
    },
    subject: {
      ...realSubject,
      refusalOf: (draft, request) => refusalOf(draft, { ...request, retry: undefined }),
    },
  },
  {
    what: 'a durable write is refused after the first short WAIT',
    breaks: 'only a pause',
    kind: 'shortage',
    subject: { ...realSubject, decideAfterTimeout: () => ({ action: 'refuse' }) },
  },
  {
    what: 'a stream does not check a late read',
    breaks: 'no read is stale',
    kind: 'planned',
    fixed: streamReadAfterFreeze,
    subject: { ...realSubject, checkRead: () => true },
  },
  {
    what: 'a stream does not check a late read on the short path',
    breaks: 'no read is stale',
    kind: 'planned',
    fixed: loneReadAfterFreeze,
    subject: {
      ...realSubject,
      mayDeliverRuns: (engine, connection, first) =>
        (!first.hasWrite && connection.shortPath.runs.length === 1) ||
        mayDeliverRuns(engine, connection, first),
    },
  },
  {
    what: 'a move resends a read in front of one that keeps its reply',
    breaks: 'reads stay in order',
    kind: 'planned',
    subject: {
      ...realSubject,
      actionsFor(...args) {
        const planned = actionsFor(...args);
        const read = planned.find(({ exchange }) => exchange.sent.command.readsData);
        return planned.map((one) => (one === read ? { ...one, action: 'resend' } : one));
      },
    },
  },
  {
    what: 'a client factory does not check a late call',
    breaks: 'no read is stale',
    kind: 'planned',
    fixed: factoryReadAfterFreeze,
    subject: { ...realSubject, SendCheck: PassesEveryCall },
  },
  {
    what: 'a move forgets the last command in flight',
    breaks: 'every write gets a reply',
    kind: 'planned',
    subject: { ...realSubject, outcomesOf: (...args) => outcomesOf(...args).slice(0, -1) },
  },
];
