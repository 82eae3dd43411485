import { describe, expect, test } from 'vitest';
import { step } from '../../../src/topology/decisions.ts';
import { diagnose } from '../../../src/topology/reporting/diagnosis.ts';
import type { Change } from '../../../src/topology/state/topology.ts';
import {
  A,
  B,
  C,
  cases,
  isMaster,
  keyOf,
  lost,
  promoted,
  promotedChanges,
  queryFails,
  reports,
  runHistory,
  start,
  tick,
  type History,
  type ObservationAt,
} from './history.ts';

const lostBefore = (dueAt: number): History => [
  ...promoted,
  [1500, lost('s1')],
  [dueAt - 20, isMaster(A), isMaster(B)],
];

describe.each([
  {
    switchOn: 'promotion',
    dueAt: 1670,
    held: [...promotedChanges, '1500 hold leader-lost'],
    back: 'move B→A undone',
  },
  { switchOn: 'announcement', dueAt: 30_170, held: [start, '100 hold failover'], back: 'release confirmed' },
] as const)('with switchOn: $switchOn', ({ switchOn, dueAt, held, back }) => {
  const settings = { switchOn };
  const leaderLost = lostBefore(dueAt);
  const at = dueAt + 30;

  cases('after the leader is lost, traffic', [
    {
      title: 'returns to the old master once a sentinel names it after the announcement was due',
      settings,
      history: [...leaderLost, [at, reports('s2', A, 1, { askedMsAgo: 30 })]],
      actions: [...held, `${at} ${back}`],
    },
    {
      title: 'stays held if that report was requested earlier',
      settings,
      history: [...leaderLost, [at, reports('s2', A, 1, { askedMsAgo: 31 })]],
      actions: held,
    },
    {
      title: 'stays held if the only new report names no master',
      settings,
      history: [...leaderLost, [at, reports('s2', undefined)]],
      actions: switchOn === 'promotion' ? held : [...held, `${at} minority`],
    },
    {
      title: 'stays held if the other sentinels disagree',
      settings,
      history: [...leaderLost, [at, reports('s3', C), reports('s2', A)]],
      actions: held,
    },
    {
      title: 'stays held if the other sentinels are cut off too, and time out later',
      settings,
      history: [...leaderLost, [at, lost('s2'), lost('s3')], [at + 7000, isMaster(A), isMaster(B)]],
      actions: [...held, `${at + 1000} minority`],
    },
  ]);

  /** The first reports are from a time when the leader could still announce the promotion. */
  const lostLate: History = [
    ...promoted,
    [at, reports('s2', A), reports('s3', A)],
    [at + 2100, isMaster(A), isMaster(B), lost('s1')],
  ];

  test.each([
    [0, undefined],
    [11, expect.anything()],
  ])(
    'after a late leader is lost, only a later report ends the hold: asked %i ms ago',
    (askedMsAgo, hold) => {
      expect(runHistory(lostLate, settings).end.hold).toBeDefined();
      const { end } = runHistory([...lostLate, [at + 2110, reports('s2', A, 1, { askedMsAgo })]], settings);
      expect(end.hold).toEqual(hold);
    },
  );

  test('the diagnosis says if the other sentinels no longer monitor the master', () => {
    const removed: History = [
      ...leaderLost,
      [at, reports('s2', undefined), reports('s3', undefined)],
      [at + 7000, tick],
    ];
    const error = diagnose('mymaster', runHistory(removed, settings).end);
    expect(error.message).toContain("No reachable sentinel monitors master 'mymaster', and traffic is held");
    expect(error).toMatchObject({ code: 'TIMED_OUT', permanent: false });
  });

  const queriesAt = (now: number, observation: ObservationAt): Change[] =>
    step(runHistory(leaderLost, settings).end, observation(now), now)[1].filter(({ type }) => type === 'ask');
  const queryOf = (sentinel: string): Change => ({ type: 'ask', sentinel: keyOf(sentinel) });

  test('the other sentinels are queried when the announcement is due', () => {
    expect(queriesAt(dueAt - 1, tick)).toEqual([]);
    expect(queriesAt(dueAt, tick)).toEqual([queryOf('s2'), queryOf('s3')]);
  });

  test('a failed query is not repeated at once', () => {
    expect(queriesAt(dueAt + 1, queryFails('s2'))).toEqual([queryOf('s3')]);
  });
});

cases('with holds disabled, traffic', [
  {
    title: 'returns to the old master without waiting for a report',
    settings: { holdTimeoutMs: undefined },
    history: [...lostBefore(1670), [1670, tick]],
    actions: [start, '170 move A→B promotion', '1670 move B→A undone'],
  },
]);
