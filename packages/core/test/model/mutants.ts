import { sameAddress, type NodeAddress } from '../../src/address.ts';
import type { Follower } from '../../src/topology/follower.ts';
import { Followers } from '../../src/resolver/followers.ts';
import { step } from '../../src/topology/decisions.ts';
import { replacedId } from '../../src/topology/holding.ts';
import type { Change, Observation, Topology } from '../../src/topology/topology.ts';
import type { Invariant } from './invariants.ts';
import { realSubject, type Subject } from './resolver.ts';

/** The code under test, broken in one way on purpose, and the promise that it then breaks. */
export interface Mutant {
  readonly what: string;
  readonly breaks: Invariant;
  readonly subject: Subject;
}

type Step = typeof step;

/** Looks at what was decided, and may decide otherwise. */
const withStep = (judge: Step): Subject => ({ ...realSubject, step: judge });

/** Switches a rule off by ignoring its effect. */
const without = (isMeant: (change: Change, before: Topology) => boolean): Subject =>
  withStep((before, seen, now) => {
    const [after, changes] = step(before, seen, now);
    return changes.some((change) => isMeant(change, before)) ? [before, []] : [after, changes];
  });

const rewritingChanges = (rewrite: (change: Change) => Change[]): Subject =>
  withStep((before, seen, now) => {
    const [after, changes] = step(before, seen, now);
    return [after, changes.flatMap(rewrite)];
  });

const rewritingObservations = (rewrite: (seen: Observation, before: Topology) => Observation): Subject =>
  withStep((before, seen, now) => step(before, rewrite(seen, before), now));

/** As if this node had just said `master`. */
const assumingMaster = (candidateIn: (seen: Observation) => NodeAddress | undefined): Subject =>
  withStep((before, seen, now) => {
    const [after, changes] = step(before, seen, now);
    const address = candidateIn(seen);
    if (address === undefined) return [after, changes];
    const [believed, more] = step(after, { type: 'role', address, role: { kind: 'master', offset: 0 } }, now);
    return [believed, [...changes, ...more]];
  });

class IgnoresUnfollow extends Followers {
  override add(follower: Follower): () => void {
    super.add(follower);
    return () => {};
  }
}

export const mutants: readonly Mutant[] = [
  {
    what: 'a notification is taken for the fact',
    breaks: 'no move without ROLE',
    subject: assumingMaster((seen) =>
      seen.type === 'notice' && seen.notice.kind === 'failover' ? seen.notice.candidate : undefined,
    ),
  },
  {
    what: 'what a sentinel names is taken for the fact',
    breaks: 'no move without ROLE',
    subject: assumingMaster((seen) => (seen.type === 'report' ? seen.report.master : undefined)),
  },
  {
    what: 'a move is not told',
    breaks: 'one master',
    subject: rewritingChanges((change) => (change.type === 'move' && change.from ? [] : [change])),
  },
  {
    what: 'no alarm is ever set',
    breaks: 'holds end',
    subject: { ...realSubject, nextDeadline: () => Infinity },
  },
  {
    what: 'a hold has no deadline',
    breaks: 'holds end',
    subject: without((change) => change.type === 'release' && change.reason === 'deadline'),
  },
  {
    what: 'occasions are forgotten, so that each is held for again',
    breaks: 'holds end',
    subject: withStep((before, seen, now) => step({ ...before, holdCauses: [] }, seen, now)),
  },
  {
    what: 'a release is not told',
    breaks: 'calls in order',
    subject: rewritingChanges((change) => (change.type === 'release' ? [] : [change])),
  },
  {
    what: 'a hold is told twice',
    breaks: 'calls in order',
    subject: rewritingChanges((change) => (change.type === 'hold' ? [change, change] : [change])),
  },
  {
    what: 'followers hear on after they stopped',
    breaks: 'nothing after unfollow',
    subject: { ...realSubject, followers: (onError) => new IgnoresUnfollow(onError) },
  },
  {
    what: 'the config epoch is that of whoever spoke last',
    breaks: 'epochs only go up',
    subject: withStep((before, seen, now) => {
      const configEpoch = seen.type === 'report' ? seen.report.configEpoch : before.configEpoch;
      return step({ ...before, configEpoch }, seen, now);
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
    what: 'promotions are not followed back',
    breaks: 'ends on the master',
    subject: without((change) => change.type === 'move' && ['undone', 'demotion'].includes(change.reason)),
  },
  {
    what: 'reports are not read once there is a master',
    breaks: 'ends on the master',
    subject: rewritingObservations((seen, { master }) =>
      master && seen.type === 'report' ? { type: 'tick' } : seen,
    ),
  },
  {
    what: 'readers leave whatever a sentinel calls down',
    breaks: 'readers stay',
    subject: withStep((before, seen, now) => {
      const [after, changes] = step(before, seen, now);
      const seenReplicas = [...after.sentinels.values()].flatMap(({ report }) => report?.replicas ?? []);
      const isDown = (address: NodeAddress): boolean =>
        seenReplicas.some((one) => one.isDown && sameAddress(one, address));
      return [{ ...after, unfit: after.readers.filter(isDown) }, changes];
    }),
  },
  {
    what: 'a loss is told again after the last word',
    breaks: 'one last word',
    subject: withStep((before, seen, now) => {
      const [after, changes] = step(before, seen, now);
      const { masterChange, master } = after;
      if (!masterChange?.loss?.isFinal || master === undefined || seen.type !== 'role')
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
    subject: withStep((before, seen, now) => {
      const [after, changes] = step(before, seen, now);
      return [after.hold?.id === replacedId ? { ...after, hold: undefined } : after, changes];
    }),
  },
];
