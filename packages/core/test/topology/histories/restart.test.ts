import { expect, test } from 'vitest';
import { pollTargets } from '../../../src/topology/polling/poll-targets.ts';
import {
  A,
  B,
  C,
  cases,
  isDown,
  isMaster,
  letter,
  listed,
  polledAt,
  readFrom,
  reports,
  reportsHistory,
  runHistory,
  settled,
  start,
  threeSentinels,
  tick,
  type History,
  type ObservationAt,
} from './history.ts';

/** A was last seen at offset 500. `returned-master.test.ts` has the hold that follows an observed outage. */
const stopped: History = [
  ...settled,
  [10, ...threeSentinels.map((one) => reports(one, A, 1, { replicas: [listed(B), listed(C)] }))],
  [20, reportsHistory(A, 'a', 500, { runId: 'first' })],
];
const loads = (offset: number, runId = 'second'): ObservationAt =>
  reportsHistory(A, runId, offset, { runId, before: ['a', offset] });
const saved: History = [...stopped, [200, loads(600)]];
const replica = { of: A };
const actions = [start, '200 reconnect'];

cases(
  'the loss of a restart',
  [
    {
      title: 'is reported once if the master is empty, or has loaded an append-only file',
      history: [
        ...stopped,
        ...[200, 2000].map((at) => [at, reportsHistory(A, 'new', 0, { runId: 'second' })] as const),
      ],
      actions: [...actions, '200 loss A unknown, final'],
    },
    {
      title: 'is reported at once if the snapshot is older than the last poll',
      history: [...stopped, [200, loads(499)]],
      actions: [...actions, '200 loss A unknown, final'],
    },
    ...(
      [
        ['has not reconnected', reportsHistory(C, 'a', 600, replica), false],
        [
          'has continued from the snapshot',
          reportsHistory(C, 'second', 700, { ...replica, before: ['a', 600] }),
          false,
        ],
        ['lags', reportsHistory(C, 'a', 550, replica), false],
        ['is ahead of the snapshot', reportsHistory(C, 'a', 601, replica), true],
        ['has replaced its data', reportsHistory(C, 'second', 600, replica), true],
      ] as const
    ).map(([what, reply, isReported]) => ({
      title: `is ${isReported ? 'reported' : 'ruled out'} if the second replica ${what}`,
      history: [...saved, [210, reportsHistory(B, 'a', 600, replica), reply], [5000, tick]] satisfies History,
      actions: [...actions, ...(isReported ? ['210 loss A unknown, final'] : [])],
    })),
    {
      title: 'is not ruled out by polls that were sent before the restart',
      history: [
        ...saved,
        [210, ...[B, C].map((one) => polledAt(30, reportsHistory(one, 'a', 600, replica)))],
        [260, ...[B, C].map((one) => reportsHistory(one, 'a', 700, replica))],
      ],
      actions: [...actions, '260 loss A unknown, final'],
    },
    {
      title: 'is reported if no replica shows where the stream ended',
      history: [...saved, [210, ...[B, C].map((one) => reportsHistory(one, 'a', 550, replica))]],
      actions: [...actions, '210 loss A unknown, final'],
    },
    {
      title: 'is not ruled out by positions that the replicas had before the restart',
      history: [
        ...stopped,
        [50, readFrom(B, C), ...[B, C].map((one) => reportsHistory(one, 'a', 600, replica))],
        [200, loads(600)],
        [210, ...[B, C].map((one) => reportsHistory(one, 'a', 700, replica))],
      ],
      actions: [...actions, '210 loss A unknown, final'],
    },
    {
      title: 'is reported after a second if a replica does not reply',
      history: [...saved, [210, reportsHistory(B, 'a', 600, replica), isDown(C)], [5000, tick]],
      actions: [...actions, '1200 loss A unknown, final'],
    },
    {
      title: 'is reported if the master restarts again',
      history: [...saved, [300, loads(600, 'third')]],
      actions: [...actions, '300 reconnect', '300 loss A unknown, final'],
    },
    {
      title: 'is reported if a failover comes first',
      history: [
        ...saved,
        [300, ...threeSentinels.map((one) => reports(one, B, 2, { replicas: [listed(C)] })), isMaster(B)],
      ],
      actions: [...actions, '300 hold announced', '300 move A→B announcement', '300 loss A unknown, final'],
    },
    {
      title: 'is not reported if the same process returns',
      history: [
        ...stopped,
        [100, isDown(A)],
        [200, reportsHistory(A, 'a', 600, { runId: 'first' })],
        [5000, tick],
      ],
      actions: [start],
    },
  ],
  { including: ['loss'] },
);

test('the offsets of all nodes are polled until a restart is judged', () => {
  const polled = (at: number): string[] =>
    pollTargets(runHistory([...saved, [at, tick]]).end, at).map(
      ({ address, info }) => `${letter(address)} ${info}`,
    );
  expect(polled(201)).toEqual(['A offsets', 'B offsets', 'C offsets']);
  expect(polled(1201)).toEqual(['A none']);
});
