import { expect, test } from 'vitest';
import { imminentMaster } from '../../../src/topology/polling/candidate-connections.ts';
import { nextTimeout } from '../../../src/topology/decisions.ts';
import { pollTargets } from '../../../src/topology/polling/poll-targets.ts';
import type { Settings } from '../../../src/topology/state/topology.ts';
import {
  A,
  B,
  cases,
  chosen,
  early,
  isMaster,
  isRefused,
  isReplicaOf,
  letter,
  lost,
  readFrom,
  reports,
  runHistory,
  stage,
  start,
  tick,
  ticking,
  type History,
  type ObservationAt,
} from './history.ts';

const tls = { usesTls: true };

/** The master's offset, and the one that B has acknowledged. */
const hasAcknowledgement =
  (offset: number, acknowledged: number): ObservationAt =>
  (askedAt) => ({
    ...{ type: 'role', address: A, askedAt },
    role: { kind: 'master', offset, online: [{ ...B, offset: acknowledged }] },
  });

test.each<[string, History, string]>([
  ['is not polled before its promotion', chosen, 'A fast'],
  ['is not polled once it is in sync', [...chosen, [103, hasAcknowledgement(900, 900)]], 'A medium'],
  ['is polled once the promotion is sent', [...chosen, [200, stage('s1', 'waiting', B)]], 'B fast, A fast'],
  ['is polled if that event is overdue', [...chosen, [220, tick]], 'B fast, A fast'],
  ['is polled if the leader disconnects', [...chosen, [110, lost('s1')]], 'B fast, A fast'],
  ['is polled if INFO is denied', [...chosen, [102, isRefused('node', 'INFO')]], 'B fast, A medium'],
  [
    'is polled if it has a connection already',
    [...ticking, [60, readFrom(B), isReplicaOf(B, A)], ...chosen.slice(-2)],
    'B fast, A medium',
  ],
  [
    'is polled less often while a move waits for the announcement',
    [
      ...chosen,
      [190, reports('s2', A, 1, { undemoted: [B] })],
      [200, stage('s1', 'waiting', B), isMaster(B)],
    ],
    'B medium, A medium',
  ],
])('with TLS, the candidate %s', (_, history, expected) => {
  const targets = pollTargets(runHistory(history, tls).end, history.at(-1)?.[0] ?? 0);
  expect(targets.map(({ address, rate }) => `${letter(address)} ${rate}`).join(', ')).toBe(expected);
});

test('with TLS, a timer runs until the promotion is overdue', () => {
  expect(nextTimeout(runHistory([...chosen, [205, tick]], tls).end, 205)).toBe(220);
});

cases('the hold for a candidate that is not polled', [
  {
    title: 'begins late if it acknowledges an offset that the master had after the selection',
    settings: tls,
    history: [
      ...chosen,
      [102, hasAcknowledgement(900, 800)],
      [105, hasAcknowledgement(950, 900)],
      [199, tick],
    ],
    actions: [start, '185 hold failover'],
  },
  {
    title: 'begins halfway if it acknowledges only an earlier one',
    settings: tls,
    history: [
      ...[...ticking, [60, isMaster(A, 800)] as const, ...chosen.slice(-2)],
      [102, hasAcknowledgement(900, 800)],
      [199, tick],
    ],
    actions: [start, '145 hold failover'],
  },
]);

test.each<[string, History, Partial<Settings>, string]>([
  ['are opened when the promotion is sent', chosen, {}, 'B'],
  ['are opened only once', [...chosen, [199, stage('s1', 'waiting', B)]], {}, '-'],
  ['are not opened if they wait for the announcement', chosen, { switchOn: 'announcement' }, '-'],
  [
    'are not opened if the candidate may be demoted',
    [...chosen, [150, reports('s2', A, 1, { undemoted: [B] })]],
    {},
    '-',
  ],
  [
    'are not opened in a coordinated failover, whose leader would close them',
    [...chosen, [150, reports('s1', A, 1, { leading: true, isCoordinated: true })]],
    {},
    '-',
  ],
])('connections for clients %s', (_, history, settings, expected) => {
  const before = runHistory(history, { ...early, ...settings }).end;
  const after = runHistory([...history, [200, stage('s1', 'waiting', B)]], before.settings).end;
  expect(letter(imminentMaster(before, after, 200))).toBe(expected);
});
