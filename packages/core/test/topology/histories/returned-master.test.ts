import { expect, test } from 'vitest';
import { step } from '../../../src/topology/decisions.ts';
import {
  A,
  B,
  aborted,
  cases,
  connected,
  isDown,
  isMaster,
  isReplicaOf,
  keyOf,
  lost,
  reports,
  reportsHistory,
  runHistory,
  settled,
  stage,
  start,
  suspect,
  threeSentinels,
  tick,
  type History,
  type ObservationAt,
} from './history.ts';

const runs = (runId: string): ObservationAt => reportsHistory(A, runId, 0, { runId });
const allReport = threeSentinels.map((one) => reports(one, A));
const disconnected = reports('s3', A, 1, { isMasterUnresponsive: true });
const outage: History = [...settled, [10, runs('first')], [100, isDown(A)]];
const restarted: History = [...outage, [3000, runs('second')]];
const cutOff: History = [...outage, [2900, ...threeSentinels.map((one) => lost(one))], [3000, runs('first')]];
const startedWith = (fields: Parameters<typeof reports>[3]): History => [
  [0, ...threeSentinels.map(connected), ...allReport, reports('s3', A, 1, fields)],
  [10, isMaster(A)],
];
const held = [start, '3000 reconnect', '3000 hold failover'];

cases('a master that returns from an outage', [
  ...([{ isMasterUnresponsive: true }, { isMasterDown: true }, { leading: true }] as const).map((fields) => ({
    title: `gets no traffic while a sentinel reports ${JSON.stringify(fields)}`,
    history: [
      ...restarted,
      [3010, ...allReport.slice(0, 2), reports('s3', A, 1, fields)],
      [3800, ...allReport],
    ] satisfies History,
    actions: [...held, '3800 release confirmed'],
  })),
  {
    title: 'gets traffic after hold.timeoutMs, and is not held again',
    history: [...restarted, [3010, disconnected], [9000, disconnected]],
    actions: [...held, '5000 release deadline'],
  },
  {
    title: 'gets none if the sentinels replace it, and its queue waits for the announcement',
    history: [
      ...restarted,
      [3100, runs('second')],
      [3300, stage('s1', 'selected', B)],
      [3400, ...allReport.slice(1), stage('s1', 'waiting', B), isMaster(B)],
      [4300, reports('s2', B, 2), isMaster(B)],
    ],
    actions: [...held, '4300 move A→B announcement'],
  },
  {
    title: 'is held by a resolver that started during the outage',
    history: [
      [0, ...threeSentinels.map(connected), ...allReport, isDown(A)],
      [900, isMaster(A)],
      [950, ...allReport],
    ],
    actions: ['900 start A', '900 hold failover', '950 release confirmed'],
  },
  {
    title: 'is held by a resolver that started after the outage, while a sentinel tries to replace it',
    history: [...startedWith({ isMasterDown: true, leading: true }), [1500, ...allReport]],
    actions: ['10 start A', '10 hold failover', '1500 release confirmed'],
  },
  {
    title: 'is held at the start if a quorum has just marked it as down',
    history: startedWith({ isMasterDown: true, masterDownMs: 40, quorum: 1 }),
    actions: ['10 start A', '10 hold failover'],
  },
  {
    title: 'is not held at the start if a quorum has long done so, and not replaced it',
    history: startedWith({ isMasterDown: true, masterDownMs: 60_000, quorum: 1 }),
    actions: ['10 start A'],
  },
  {
    title: 'is not held at the start for fewer sentinels than the quorum',
    history: startedWith({ isMasterDown: true, masterDownMs: 40 }),
    actions: ['10 start A'],
  },
  {
    title: 'is not held at the start for the leader that has promoted it',
    history: startedWith({ isMasterDown: true, failover: { stage: 'promoted', candidate: A } }),
    actions: ['10 start A'],
  },
  {
    title: 'is held if traffic had not moved to it yet, and no early move takes its queue',
    history: [
      ...settled,
      [100, ...threeSentinels.map((one) => reports(one, B, 2, { isMasterDown: true })), isDown(B)],
      [5000, isMaster(B)],
      [
        5050,
        stage('s1', 'selected', A),
        ...threeSentinels.map((one) => reports(one, B, 2, { leading: one === 's1' })),
      ],
      [5150, stage('s1', 'waiting', A), isMaster(A)],
    ],
    actions: [start, '100 hold announced', '5000 move A→B announcement', '5000 hold failover'],
  },
  {
    title: 'is held after a hang that the sentinels have noticed too',
    history: [
      ...outage,
      [110, disconnected, reports('s2', A, 1, { isMasterUnresponsive: true })],
      [3000, runs('first')],
      [3010, ...allReport],
    ],
    actions: [start, '3000 hold failover', '3010 release confirmed'],
  },
  {
    title: 'is not held if only this client had lost its connection',
    history: [...outage, [3000, runs('first')]],
    actions: [start],
  },
  {
    title: 'is not held for one sentinel that is cut off together with this client',
    history: [...outage, [110, disconnected], [3000, runs('first')]],
    actions: [start],
  },
  {
    title: 'is held for one sentinel that is cut off, if its quorum is 1',
    history: [
      ...outage,
      [110, reports('s3', A, 1, { isMasterUnresponsive: true, quorum: 1 })],
      [3000, runs('first')],
    ],
    actions: [start, '3000 hold failover'],
  },
  {
    title: 'is not held again when traffic moves back to it much later',
    history: [
      ...outage,
      [3000, runs('first')],
      [9000, disconnected, stage('s1', 'selected', B)],
      [9100, stage('s1', 'waiting', B), isMaster(B)],
      [9200, aborted('s1'), runs('first')],
    ],
    actions: [start, '9000 hold failover', '9100 move A→B promotion', '9200 move B→A undone'],
  },
  {
    title: 'stays held if a client reports a failed connection',
    history: [...restarted, [3002, suspect(A)], [3010, runs('second')]],
    actions: held,
  },
  {
    title: 'is not held for a poll that its promotion interrupted',
    history: [
      ...settled,
      [100, stage('s1', 'waiting', B), isDown(B)],
      [105, isMaster(B)],
      [200, reports('s2', B, 2, { isMasterUnresponsive: true })],
    ],
    actions: [start, '100 hold failover', '200 move A→B announcement'],
  },
  {
    title: 'is not held for a poll that its promotion interrupted, after an early move',
    history: [
      ...settled,
      [100, stage('s1', 'selected', B)],
      [150, stage('s1', 'waiting', B), isDown(B)],
      [155, isMaster(B)],
    ],
    actions: [start, '100 hold failover', '155 move A→B promotion'],
  },
  {
    title: 'is not held for a poll that its promotion interrupted, after a manual switch',
    history: [...settled, [100, isReplicaOf(A, B), isDown(B)], [105, isMaster(B)]],
    actions: [start, '100 hold demoted', '105 move A→B demotion'],
  },
  {
    title: 'does not wait for the leader that has promoted it',
    history: [
      ...restarted,
      [
        3010,
        reports('s1', A, 1, { isMasterDown: true, failover: { stage: 'promoted', candidate: A } }),
        ...allReport.slice(1),
      ],
    ],
    actions: [...held, '3010 release confirmed'],
  },
  {
    title: 'is held until a sentinel has replied, if none was reachable',
    history: [...cutOff, [3300, connected('s1')], [3400, reports('s1', A)]],
    actions: [start, '3000 hold failover', '3400 release confirmed'],
  },
  ...[2, 1].map((epoch) => ({
    title: `gets no traffic if that sentinel names another master with config epoch ${epoch}`,
    history: [
      ...cutOff,
      [3400, connected('s1'), reports('s1', B, epoch)],
      [3410, isMaster(B)],
    ] satisfies History,
    actions: [start, '3000 hold failover', '3410 move A→B announcement'],
  })),
  {
    title: 'gets traffic after hold.timeoutMs if no sentinel replies',
    history: [...cutOff, [9000, runs('first')]],
    actions: [start, '3000 hold failover', '3900 minority', '5000 release deadline'],
  },
  ...([{ holdTimeoutMs: undefined }, { standalone: true }] as const).map((settings) => ({
    title: `is not held without ${'standalone' in settings ? 'Sentinel' : 'holds'}`,
    settings,
    history: restarted,
    actions: [start, '3000 reconnect'],
  })),
]);

test('only the sentinels that have not reconnected are polled', () => {
  const { end } = runHistory([...restarted, [3010, ...allReport.slice(0, 2), disconnected]]);
  expect(step(end, tick(3020), 3020)[1]).toEqual([]);
  expect(step(end, tick(3110), 3110)[1]).toEqual([{ type: 'ask', sentinel: keyOf('s3') }]);
});

test('its hold is not a phase of a later failover', () => {
  const { lastMove } = runHistory([
    ...restarted,
    [3010, ...allReport],
    [9000, isReplicaOf(A, B), isMaster(B)],
  ]);
  expect(lastMove?.phases).toEqual({ heldAt: 9000, promotedAt: 9000, movedAt: 9000 });
});
