import { describe, expect, test } from 'vitest';
import type { FailoverStage } from '../../../src/topology/replies/sentinel-messages.ts';
import { step } from '../../../src/topology/decisions.ts';
import type { Change } from '../../../src/topology/state/topology.ts';
import {
  A,
  B,
  announcement as allAnnounce,
  C,
  early,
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

test('a hold cause is stored once, and removed with its failover', () => {
  const held: History = [...settled, [100, stage('s1', 'selected', B)], [150, tick], [200, tick]];
  expect(runHistory(held).end.holdCauses).toHaveLength(1);
  expect(runHistory([...held, [300, aborted('s1')], [400, tick]]).end.holdCauses).toEqual([]);
  const announcement: History = [
    ...settled,
    [500, reports('s2', B, 2)],
    [600, tick],
    [3000, lost('s2')],
    [3100, tick],
  ];
  expect(runHistory(announcement).end.holdCauses).toHaveLength(1);
});

describe('changes', () => {
  const emitted = (history: History, ...last: readonly ObservationAt[]): Change[] => {
    const { end } = runHistory(history);
    const at = 200;
    let topology = end;
    return last.flatMap((observe) => {
      const [next, changes] = step(topology, observe(at), at);
      topology = next;
      return changes;
    });
  };

  test('a master that fails its role check causes one fault and a query to all sentinels', () => {
    const once = [{ type: 'ask', sentinel: undefined }, { type: 'fault' }];
    expect(emitted(settled, isDown(A))).toEqual(once);
    expect(emitted(settled, isDown(A), isDown(A))).toEqual(once);
    expect(emitted(settled, isMaster(A), isMaster(A))).toEqual([]);
  });

  test('the leader is queried after the selection and the promotion, but not in between', () => {
    const queried = (at: FailoverStage): Change[] =>
      emitted(ticking, stage('s1', at, B)).filter(({ type }) => type === 'ask');
    expect(queried('selected')).toEqual([{ type: 'ask', sentinel: keyOf('s1') }]);
    expect(queried('promoted')).toEqual([{ type: 'ask', sentinel: keyOf('s1') }]);
    expect(queried('waiting')).toEqual([]);
  });

  test('all sentinels are queried once the candidate is in sync, or traffic is held', () => {
    const all = { type: 'ask', sentinel: undefined };
    const known: History = [...ticking, [195, stage('s1', 'selected', B)], [197, isMaster(A, 900)]];
    expect(emitted(known, isReplicaOf(B, A, 800))).not.toContainEqual(all);
    expect(emitted(known, isReplicaOf(B, A, 900), isReplicaOf(B, A, 900))).toEqual([all]);
    expect(emitted(settled, stage('s1', 'selected', B))).toContainEqual(all);
    const held: History = [...settled, [190, stage('s1', 'selected', B)]];
    expect(emitted(held, tick)).not.toContainEqual(all);
    expect(emitted(held, stage('s1', 'selected', C))).toContainEqual(all);
  });

  test('a suspicion queries all sentinels, and an event only its sender', () => {
    expect(emitted(settled, suspect(A))).toEqual([{ type: 'ask', sentinel: undefined }]);
    expect(emitted(settled, publishes('s2', { kind: 'changed' }))).toEqual([
      { type: 'ask', sentinel: keyOf('s2') },
    ]);
  });

  test('a release includes the duration of the hold', () => {
    const held: History = [...settled, [100, stage('s1', 'selected', B)]];
    expect(emitted(held, aborted('s1'))).toContainEqual({
      ...{ type: 'release', reason: 'aborted', master: A, heldMs: 100 },
    });
  });

  test('a hold that continues for another reason is measured from its start', () => {
    const held: History = [...settled, [100, stage('s1', 'selected', B)], [150, reports('s2', C, 2)]];
    const late = [aborted('s1'), reports('s2', A, 2)];
    expect(emitted(held, ...late)).toContainEqual(expect.objectContaining({ type: 'release', heldMs: 100 }));
  });

  test('a minority includes the sentinel counts', () => {
    const { end } = runHistory([...settled, [50, lost('s1'), lost('s2')]]);
    const [, changes] = step(end, { type: 'tick' }, 1050);
    expect(changes).toEqual([{ type: 'minority', minority: true, reachable: 1, known: 3 }]);
  });

  test('a stale master includes its age', () => {
    expect(emitted([...promoted, [170, reports('s2', B, 2)]], isMaster(A))).toContainEqual({
      ...{ type: 'stale-master', address: A, master: B, forMs: 30 },
    });
  });

  test('the age of a stale master excludes the time for which it was down', () => {
    const returned: History = [
      ...promoted,
      [170, reports('s2', B, 2)],
      [180, isDown(A)],
      [15_000, isMaster(A)],
    ];
    const [, changes] = step(runHistory(returned).end, isMaster(A)(16_000), 16_000);
    expect(changes).toContainEqual({ type: 'stale-master', address: A, master: B, forMs: 1000 });
  });

  test('a former master that is the master again is no longer monitored as stale', () => {
    const { end } = runHistory([...promoted, [10_000, aborted('s1'), isMaster(A)]], early);
    expect(end.formerMasters.map(({ address }) => letter(address))).toEqual(['B']);
  });
});

describe('the phases of a failover', () => {
  const phases = (history: History): object | undefined => runHistory(history).lastMove?.phases;

  const down = publishes('s1', { kind: 'down' });

  test.each<[title: string, history: History, downAt: number | undefined]>([
    [
      'the master replies again',
      [
        [50, isDown(A)],
        [900, isMaster(A), ...['s1', 's2', 's3'].map((one) => reports(one, A))],
      ],
      undefined,
    ],
    [
      'a sentinel has not reported since its event',
      [
        [50, down],
        [900, isMaster(A)],
      ],
      50,
    ],
    [
      'a sentinel still cannot reach the master',
      [
        [50, down],
        [60, reports('s1', A, 1, { isMasterDown: true })],
        [900, isMaster(A)],
      ],
      50,
    ],
    [
      'a sentinel that could not reach the master reaches it again',
      [
        [50, down],
        [800, reports('s1', A)],
        [900, isMaster(A)],
      ],
      undefined,
    ],
    [
      'a failover has begun',
      [
        [50, isDown(A)],
        [800, publishes('s1', { kind: 'begun' })],
        [900, isMaster(A)],
      ],
      50,
    ],
  ])('include an outage only while it lasts: %s', (_, history, downAt) => {
    expect(runHistory([...settled, ...history]).end.downAt).toBe(downAt);
  });

  test('record when each was first observed', () => {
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
        [950, switched, reports('s2', B, 2), isMaster(B)],
      ]),
    ).toEqual({
      ...{ downAt: 50, selectedAt: 100, heldAt: 100, promotedAt: 170, movedAt: 950, announcedAt: 900 },
    });
  });

  test('begin when the master stops replying, unless a sentinel reported that earlier', () => {
    const move: History[number] = [900, reports('s2', B, 2), isMaster(B)];
    expect(phases([...settled, [60, isDown(A)], [70, isDown(A)], move])).toMatchObject({ downAt: 60 });
    expect(phases([...settled, [60, isReplicaOf(A, undefined)], move])).not.toHaveProperty('downAt');
  });

  test('do not include those of an earlier failover', () => {
    const next: History = [
      [5000, stage('s2', 'selected', C)],
      [5100, stage('s2', 'waiting', C), isMaster(C), reports('s1', C, 3)],
    ];
    expect(phases([...promoted, [171, reports('s2', B, 2)], allAnnounce, ...next])).toEqual({
      selectedAt: 5000,
      heldAt: 5000,
      promotedAt: 5100,
      movedAt: 5100,
    });
  });
});
