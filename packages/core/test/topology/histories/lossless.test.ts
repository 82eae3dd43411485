import { expect, test } from 'vitest';
import { toEvent } from '../../../src/topology/reporting/events.ts';
import { keepsCheckedWrites } from '../../../src/topology/loss/lossless.ts';
import { pollTargets } from '../../../src/topology/polling/poll-targets.ts';
import {
  A,
  B,
  C,
  early,
  isMaster,
  isRefused,
  listed,
  publishes,
  reports,
  isReplicaOf,
  reportsHistory,
  runHistory,
  settled,
  stage,
} from './history.ts';
import type { History, ObservationAt } from './history.ts';

/** Traffic is held from 100. The master was at offset 400 before, and other clients keep writing. */
const selected: History = [...settled, [50, isMaster(A, 400)], [100, stage('s1', 'selected', B)]];
const held: History = [
  ...selected,
  [101, reportsHistory(A, 'a', 500)],
  [104, reportsHistory(A, 'a', 520)],
  [159, reportsHistory(A, 'a', 900)],
];
const heldWithoutInfo: History = [...selected, [101, isMaster(A, 500)], [159, isMaster(A, 900)]];
const promotion = (...roles: ObservationAt[]): History => [[160, stage('s1', 'waiting', B), ...roles]];
const promotedAt = (offset: number, id = 'a'): History =>
  promotion(reportsHistory(B, 'b', 2000, { before: [id, offset] }));
/** No failover is seen, as with the `FAILOVER` command. B is promoted at the offset 600. */
const handedOver = (offset: number): History => [
  ...settled,
  [50, reportsHistory(A, 'a', 400, { runId: 'a' })],
  [150, reportsHistory(A, 'a', offset, { runId: 'a', of: B })],
  [160, reportsHistory(B, 'b', 2000, { before: ['a', 600] })],
];
const withoutOffset: ObservationAt = () => ({
  type: 'role',
  address: B,
  role: { kind: 'master', offset: 0, detail: 'role' },
});

test.each<
  [title: string, history: History, acknowledgedThrough: number, lossless: boolean, checked: boolean]
>([
  ['the new master has the offset at the hold', [...held, ...promotedAt(500)], 99, true, true],
  [
    'the new master lacks one byte of the offset at the hold',
    [...held, ...promotedAt(499)],
    99,
    false,
    false,
  ],
  [
    'the new master has the offset after a late acknowledgement',
    [...held, ...promotedAt(520)],
    102,
    true,
    true,
  ],
  [
    'the new master has only the offset before a late acknowledgement',
    [...held, ...promotedAt(519)],
    102,
    false,
    false,
  ],
  ['the new master lags, but has the last checked write', [...held, ...promotedAt(400)], 40, false, true],
  [
    "only hello messages followed the new master's offset",
    [
      ...selected,
      [101, reportsHistory(A, 'a', 500, { changes: 7 })],
      [159, reportsHistory(A, 'a', 640, { changes: 7 })],
      ...promotedAt(500),
    ],
    102,
    true,
    true,
  ],
  ['the new master has another replication ID', [...held, ...promotedAt(900, 'other')], 99, false, false],
  ['the master did not reply during the hold', [...selected, ...promotedAt(900)], 99, false, false],
  [
    'the master has restarted during the hold',
    [...held, [159, reportsHistory(A, 'c', 700)], ...promotedAt(600, 'c')],
    99,
    false,
    false,
  ],
  [
    'ROLE showed that the candidate had the offset',
    [...heldWithoutInfo, ...promotion(isReplicaOf(B, A, 500), isMaster(B, 2000))],
    99,
    true,
    true,
  ],
  [
    'ROLE showed that the candidate lagged',
    [...heldWithoutInfo, ...promotion(isReplicaOf(B, A, 499), isMaster(B, 2000))],
    99,
    false,
    false,
  ],
  [
    'ROLE showed that the candidate had no link',
    [...heldWithoutInfo, ...promotion(isReplicaOf(B, C, 900, false), isMaster(B, 2000))],
    99,
    false,
    false,
  ],
  ['the master has handed over all of its writes', handedOver(600), 159, true, true],
  ['the master was demoted with one byte more than it handed over', handedOver(601), 159, false, false],
  ['the user may not read offsets', [...selected, ...promotion(withoutOffset)], 99, true, true],
])('%s', (_, history, acknowledgedThrough, lossless, checked) => {
  const announced: History = [...history, [300, reports('s2', B, 2)]];
  for (const { lastMove } of [runHistory(announced), runHistory(history, early)]) {
    const emitted = lastMove && toEvent(lastMove, 'mymaster', 1, 160, acknowledgedThrough);
    if (emitted?.type !== 'switch') throw new Error('There was no move.');
    expect(emitted.event).toMatchObject({ from: A, to: B, lossless });
    expect(keepsCheckedWrites(emitted.event)).toBe(checked);
  }
});

test('without INFO, the replicas are polled from the start of a failover', () => {
  const begun = [reports('s1', A, 1, { replicas: [listed(B)] }), publishes('s1', { kind: 'begun' })];
  const polled = (...restrictions: ObservationAt[]): unknown[] =>
    pollTargets(runHistory([...settled, [10, ...restrictions, ...begun]]).end, 10).map(
      ({ address }) => address,
    );
  expect([polled(), polled(isRefused('node', 'INFO'))]).toEqual([[A], [A, B]]);
});
