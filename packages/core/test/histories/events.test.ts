import { describe, expect, test } from 'vitest';
import type { FailoverStage } from '../../src/topology/sentinel-messages.ts';
import { step } from '../../src/topology/decisions.ts';
import type { Change } from '../../src/topology/topology.ts';
import {
  A,
  B,
  C,
  letter,
  keyOf,
  type ObservationAt,
  lost,
  reports,
  stage,
  aborted,
  isMaster,
  isReplicaOf,
  isDown,
  suspect,
  publishes,
  tick,
  type History,
  settled,
  ticking,
  runHistory,
  promoted,
} from './history.ts';

test('what is held for is remembered once, and forgotten with its failover', () => {
  const held: History = [...settled, [100, stage('s1', 'selected', B)], [150, tick], [200, tick]];
  expect(runHistory(held).end.holdCauses).toHaveLength(1);
  expect(runHistory([...held, [300, aborted('s1')], [400, tick]]).end.holdCauses).toEqual([]);
  const news: History = [
    ...settled,
    [500, reports('s2', B, 2)],
    [600, tick],
    [3000, lost('s2')],
    [3100, tick],
  ];
  expect(runHistory(news).end.holdCauses).toHaveLength(1);
});

describe('what is told besides', () => {
  const told = (history: History, ...last: readonly ObservationAt[]): Change[] => {
    const { end } = runHistory(history);
    const at = 200;
    let topology = end;
    return last.flatMap((see) => {
      const [next, changes] = step(topology, see(at), at);
      topology = next;
      return changes;
    });
  };

  test('a master that stops to say so is a fault once, and all sentinels are asked', () => {
    const once = [{ type: 'ask', sentinel: undefined }, { type: 'fault' }];
    expect(told(settled, isDown(A))).toEqual(once);
    expect(told(settled, isDown(A), isDown(A))).toEqual(once);
    expect(told(settled, isMaster(A), isMaster(A))).toEqual([]);
  });

  test('a choice asks its leader, later stages too, a promotion nobody', () => {
    const asked = (at: FailoverStage): Change[] =>
      told(ticking, stage('s1', at, B)).filter(({ type }) => type === 'ask');
    expect(asked('selected')).toEqual([{ type: 'ask', sentinel: keyOf('s1') }]);
    expect(asked('promoted')).toEqual([{ type: 'ask', sentinel: keyOf('s1') }]);
    expect(asked('waiting')).toEqual([]);
  });

  test('all sentinels are asked what they think of the candidate once it is in step, or traffic is held', () => {
    const all = { type: 'ask', sentinel: undefined };
    const known: History = [...ticking, [195, stage('s1', 'selected', B)], [197, isMaster(A, 900)]];
    expect(told(known, isReplicaOf(B, A, 800))).not.toContainEqual(all);
    expect(told(known, isReplicaOf(B, A, 900), isReplicaOf(B, A, 900))).toEqual([all]);
    expect(told(settled, stage('s1', 'selected', B))).toContainEqual(all);
    const held: History = [...settled, [190, stage('s1', 'selected', B)]];
    expect(told(held, tick)).not.toContainEqual(all);
    expect(told(held, stage('s1', 'selected', C))).toContainEqual(all);
  });

  test('a suspicion asks all sentinels, a notice the one that it is from', () => {
    expect(told(settled, suspect(A))).toEqual([{ type: 'ask', sentinel: undefined }]);
    expect(told(settled, publishes('s2', { kind: 'changed' }))).toEqual([
      { type: 'ask', sentinel: keyOf('s2') },
    ]);
  });

  test('a release comes with how long traffic was held', () => {
    const held: History = [...settled, [100, stage('s1', 'selected', B)]];
    expect(told(held, aborted('s1'))).toContainEqual({
      ...{ type: 'release', reason: 'aborted', master: A, heldMs: 100 },
    });
  });

  test('a hold that goes on for another reason has lasted from the first', () => {
    const held: History = [...settled, [100, stage('s1', 'selected', B)], [150, reports('s2', C, 2)]];
    const late = [aborted('s1'), reports('s2', A, 2)];
    expect(told(held, ...late)).toContainEqual(expect.objectContaining({ type: 'release', heldMs: 100 }));
  });

  test('a minority comes with its numbers', () => {
    const { end } = runHistory([...settled, [50, lost('s1'), lost('s2')]]);
    const [, changes] = step(end, { type: 'tick' }, 1050);
    expect(changes).toEqual([{ type: 'minority', minority: true, reachable: 1, known: 3 }]);
  });

  test('a stale master comes with how long it has been one', () => {
    expect(told(promoted, isMaster(A))).toContainEqual({
      ...{ type: 'stale-master', address: A, master: B, forMs: 30 },
    });
  });

  test('who was moved to again is not looked after as an old master', () => {
    const { end } = runHistory([...promoted, [10_000, aborted('s1'), isMaster(A)]]);
    expect(end.formerMasters.map(({ address }) => letter(address))).toEqual(['B']);
  });
});

describe('the phases of a failover', () => {
  const phases = (history: History): object => runHistory(history).end.phases;

  test('are when each was seen first', () => {
    const down = publishes('s1', { kind: 'down' });
    const switched = publishes('s2', { kind: 'switched', from: A, to: B });
    expect(
      phases([
        ...settled,
        [50, down],
        [60, down, isDown(A)],
        [100, stage('s1', 'selected', B)],
        [160, stage('s1', 'waiting', B)],
        [170, isMaster(B)],
        [900, switched],
        [950, switched],
      ]),
    ).toEqual({
      ...{ downAt: 50, selectedAt: 100, heldAt: 100, promotedAt: 170, movedAt: 170, announcedAt: 900 },
    });
  });

  test('begin with a master that gives no answer, if nobody has said so before', () => {
    expect(phases([...settled, [60, isDown(A)], [70, isDown(A)]])).toEqual({ downAt: 60 });
    expect(phases([...settled, [60, isReplicaOf(A, undefined)]])).not.toHaveProperty('downAt');
  });

  test('are those of the fault at hand', () => {
    expect(phases([...promoted, [5000, stage('s2', 'selected', C)]])).toEqual({
      selectedAt: 5000,
      heldAt: 5000,
    });
  });
});
