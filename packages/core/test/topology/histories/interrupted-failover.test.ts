import { expect, test } from 'vitest';
import { step } from '../../../src/topology/decisions.ts';
import { nextHoldAt } from '../../../src/topology/holds/start-time.ts';
import { safeUntil } from '../../../src/topology/holds/safe-until.ts';
import { pollTargets } from '../../../src/topology/polling/poll-targets.ts';
import { diagnose } from '../../../src/topology/reporting/diagnosis.ts';
import {
  A,
  B,
  C,
  aborted,
  cases,
  connected,
  early,
  hasReplicas,
  isDown,
  isMaster,
  isReplicaOf,
  listed,
  lost,
  promoted,
  promotedChanges,
  publishes,
  reports,
  runHistory,
  settled,
  stage,
  start,
  threeSentinels,
  tick,
  type History,
} from './history.ts';

const promotion: History = [
  [5000, stage('s1', 'selected', B)],
  [5100, stage('s1', 'waiting', B), isMaster(B)],
];
const held = [start, '5000 hold failover'];
const markedDown = reports('s3', A, 1, { isMasterDown: true });
const seenByLeader = reports('s1', B, 2, { leading: true });

cases('an early move', [
  {
    title: 'follows a short outage, and expires 1.5 s after that began',
    history: [...settled, [4700, isDown(A)], ...promotion, [9000, tick]],
    actions: [...held, '5100 move A→B promotion', '6200 hold leader-lost'],
  },
  {
    title: 'expires 1.5 s after the selection, until another sentinel reports the new master',
    history: [...promoted, [1000, seenByLeader], [9000, reports('s2', B, 2)]],
    actions: [...promotedChanges, '1600 hold leader-lost', '9000 release confirmed'],
  },
  {
    title: 'does not expire after the announcement, even if no majority is reachable',
    history: [...promoted, [900, lost('s2'), reports('s1', B, 2)], [9000, tick]],
    actions: promotedChanges,
  },
  {
    title: 'is not confirmed by a sentinel that has missed an earlier failover',
    history: [...promoted, [900, reports('s2', B, 0)], [9000, tick]],
    actions: [...promotedChanges, '1600 hold leader-lost'],
  },
  {
    title: 'does not follow an outage of 1.5 s',
    history: [...settled, [3600, isDown(A)], ...promotion],
    actions: held,
  },
  {
    title: 'does not follow a hold of 1.5 s',
    history: [
      ...settled,
      [3600, reports('s1', A, 1, { replicas: [listed(C)] }), hasReplicas(A, 0, true)],
      ...promotion,
    ],
    actions: [start, '3600 hold few-replicas'],
  },
  {
    title: 'does not follow a discovery of 1.5 s',
    history: [[0, ...threeSentinels.flatMap((one) => [connected(one), reports(one, A)])], ...promotion],
    actions: [],
  },
  {
    title: 'is not made if a sentinel reports the master as down',
    history: [...settled, [4900, markedDown], ...promotion],
    actions: held,
  },
  {
    title: 'is not made if a sentinel has done so in this outage',
    history: [...settled, [4800, publishes('s3', { kind: 'down' })], [4900, reports('s3', A)], ...promotion],
    actions: held,
  },
  {
    title: 'is not made if a sentinel has done so before the discovery',
    history: [
      [0, ...threeSentinels.map(connected), reports('s1', A), reports('s2', A), markedDown],
      [
        5000,
        stage('s1', 'selected', B),
        isMaster(A),
        reports('s3', A),
        reports('s1', A, 1, { leading: true }),
      ],
      ...promotion.slice(1),
    ],
    actions: ['5000 start A', '5000 hold failover'],
  },
  {
    title: 'is made again once that outage has ended',
    history: [
      ...settled,
      [100, publishes('s3', { kind: 'down' })],
      [900, reports('s3', A), isMaster(A)],
      ...promotion,
    ],
    actions: [...held, '5100 move A→B promotion'],
  },
  {
    title: 'is made if an outdated sentinel reports another node as down',
    history: [...settled, [100, reports('s3', C, 0, { isMasterDown: true })], ...promotion],
    actions: [...held, '5100 move A→B promotion'],
  },
  {
    title: 'has no limits if holds are disabled',
    settings: { holdTimeoutMs: undefined },
    history: [...settled, [100, isDown(A), markedDown], ...promotion, [9000, tick]],
    actions: [start, '5100 move A→B promotion'],
  },
]);

/** A and B are both masters, and traffic has not moved. */
const unannounced: History = [...settled, [4900, markedDown], ...promotion];

const namesOldMaster = (at: number): History[number] => [at, reports('s2', A), isMaster(A)];
const leaderCrashes: History = [...unannounced, [6000, lost('s1')], namesOldMaster(9000)];

const deadCandidate: History = [6000, 35_999, 36_000].map((at) => [at, isMaster(A), isDown(B)]);

cases('an unannounced promotion holds traffic', [
  {
    title: 'until another sentinel than the leader reports it',
    history: [...unannounced, [9000, seenByLeader, isMaster(B)], [9100, reports('s2', B, 2)]],
    actions: [...held, '9100 move A→B announcement'],
  },
  {
    title: 'until it is aborted, even if the candidate is unreachable',
    history: [...unannounced, [6000, isDown(B)], [30_000, isDown(B), aborted('s1')]],
    actions: [...held, '30000 release aborted'],
  },
  {
    title: 'until the candidate has been unreachable for 30 s, and again if it returns',
    history: [...unannounced, ...deadCandidate, [40_000, isMaster(B)]],
    actions: [...held, '36000 release confirmed', '40000 hold failover'],
  },
  {
    title: 'for only 30 s if the leader alone reports an unreachable candidate',
    history: [...unannounced, [5900, seenByLeader], ...deadCandidate],
    actions: [...held, '36000 release confirmed'],
  },
  {
    title: 'for only 30 s if the candidate becomes unreachable after an early move',
    history: [...promoted, [1700, reports('s2', A)], ...deadCandidate],
    actions: [...promotedChanges, '1600 hold leader-lost', '36000 move B→A undone'],
  },
  {
    title: 'for only 30 s after an early move to an unreachable candidate that the leader alone reports',
    history: [...promoted, [1000, seenByLeader], [1700, reports('s2', A)], ...deadCandidate],
    actions: [...promotedChanges, '1600 hold leader-lost', '36000 move B→A undone'],
  },
  {
    title: 'for 30 s if the candidate and the sentinels are unreachable',
    history: [...unannounced, [5900, ...threeSentinels.map((one) => lost(one))], ...deadCandidate],
    actions: [...held, '6900 minority', '36000 release confirmed'],
  },
  {
    title: 'for more than 30 s if a majority reports an unreachable candidate',
    history: [...unannounced, [5900, seenByLeader, reports('s2', B, 2)], ...deadCandidate],
    actions: held,
  },
  {
    title: 'until it is undone',
    history: [...unannounced, [15_000, isReplicaOf(B, A)]],
    actions: [...held, '15000 release confirmed'],
  },
  {
    title: 'until it is undone, although its leader is lost',
    history: [...leaderCrashes, [15_000, isReplicaOf(B, A)]],
    actions: [...held, '15000 release confirmed'],
  },
  {
    title: 'until its leader has restarted, and announces it',
    history: [...leaderCrashes, [12_000, connected('s1'), reports('s1', B, 2), isMaster(B)]],
    actions: [...held, '12000 move A→B announcement'],
  },
  {
    title: 'until its leader has restarted without it',
    history: [...leaderCrashes, [12_000, connected('s1'), reports('s1', A), isMaster(A)]],
    actions: [...held, '12000 release confirmed'],
  },
  {
    title: 'for 30 s if its leader is lost, and nobody undoes it',
    history: [...leaderCrashes, namesOldMaster(35_099), namesOldMaster(35_100)],
    actions: [...held, '35100 release confirmed'],
  },
  {
    title: 'for 30 s if its leader is lost together with the candidate',
    history: [...leaderCrashes, [9100, isDown(B)], namesOldMaster(35_099), namesOldMaster(35_100)],
    actions: [...held, '35100 release confirmed'],
  },
  {
    title: 'if its leader is lost together with the master, which returns first',
    history: [...unannounced, [6000, isDown(A), lost('s1')], namesOldMaster(9000), namesOldMaster(20_000)],
    actions: held,
  },
  {
    title: 'even if only its leader has reached the candidate',
    history: [
      ...settled,
      [5000, stage('s1', 'selected', B)],
      [5100, stage('s1', 'waiting', B), isDown(B)],
      [6000, stage('s1', 'promoted', B), isDown(B)],
      [20_000, isDown(B)],
    ],
    actions: held,
  },
  {
    title: 'while no sentinel can say which of the two masters counts',
    history: [...promoted, [180, ...threeSentinels.map((one) => lost(one))], [9000, isMaster(A)]],
    actions: [...promotedChanges, '180 hold leader-lost', '1180 minority'],
  },
  {
    title: "even if only the leader's report has shown it",
    history: [...settled, [100, seenByLeader, isMaster(B)], [9000, tick]],
    actions: [start, '100 hold announced'],
  },
]);

test.each<[string, History, number]>([
  ['before the move', unannounced, 7000],
  [
    'after a crash',
    [...settled, ...promotion.slice(0, 1), [5050, markedDown, isDown(A)], ...promotion.slice(1)],
    7000,
  ],
  ['after an early move', promoted, 3600],
])('a long hold %s is reported once, with its cause', (_, history, reportedAt) => {
  const { end, faults } = runHistory([...history, [60_000, tick]], early);
  expect(faults.filter((at) => at > (end.hold?.heldSince ?? 0) + 100)).toEqual([reportedAt]);
  expect(diagnose('mymaster', end).message).toContain('neither announced nor undone');
});

test.each<[string, History]>([
  ['before the move', unannounced],
  ['after an early move', promoted],
])('a candidate that fails %s is reported, with the sentinel to reset', (_, history) => {
  const { end, faults } = runHistory([...history, [9000, isDown(B)], [9500, isDown(B)]], early);
  expect(faults.at(-1)).toBe(9000);
  expect(diagnose('mymaster', end).message).toMatch(
    /10\.0\.0\.2:6379 is unreachable.*SENTINEL RESET.* s1:26379/,
  );
});

test('the report of a failed candidate names it even if another cause has precedence', () => {
  const { end } = runHistory([...unannounced, [6000, isDown(B)]]);
  expect(end.hold?.kind).toBe('failover');
  expect(diagnose('mymaster', end).message).toContain('10.0.0.2:6379 is unreachable');
});

test('a hold is not reported for the time in which the process was stalled', () => {
  expect(step(runHistory(unannounced).end, tick(9000), 9000)[1]).toEqual([]);
});

test('an early move expires before the next write, even if timers are late', () => {
  expect(nextHoldAt(runHistory(promoted, early).end)).toBe(1600);
});

test('late replies of the old master are held back for as long as the traffic', () => {
  expect(safeUntil(runHistory([...unannounced, [9000, tick]]).end)).toBeLessThan(5100);
});

test('the candidate is polled at once after a late announcement', () => {
  const { end } = runHistory([...unannounced, [15_000, reports('s2', B, 2)]]);
  expect(pollTargets(end, 15_000)[0]).toMatchObject({ address: B, rate: 'fast' });
});

test('the hold for a late announcement is not a phase of the next move', () => {
  const { lastMove } = runHistory([...promoted, [9000, isMaster(A), aborted('s1')]], early);
  expect(lastMove?.phases).toEqual({ promotedAt: 9000, movedAt: 9000 });
});

test('an abandoned promotion and a late announcement are not phases of the next failover', () => {
  const { lastMove } = runHistory(
    [
      ...settled,
      [100, lost('s3'), reports('s1', A, 1, { replicas: [listed(B)] }), isMaster(B)],
      [2000, isReplicaOf(B, A), isMaster(A), publishes('s2', { kind: 'switched', from: A, to: B })],
      [2100, isReplicaOf(B, A)],
      ...promotion,
    ],
    early,
  );
  expect(lastMove?.phases).toEqual({ selectedAt: 5000, heldAt: 5000, promotedAt: 5100, movedAt: 5100 });
});

test('a promotion keeps its time if its leader becomes known later', () => {
  const { lastMove } = runHistory([
    ...settled,
    [100, lost('s3'), reports('s1', A, 1, { replicas: [listed(B)] }), isMaster(B)],
    [500, connected('s3'), stage('s3', 'promoted', B)],
    [600, reports('s2', B, 2), isMaster(B)],
  ]);
  expect(lastMove?.phases).toMatchObject({ heldAt: 100, promotedAt: 100, movedAt: 600 });
});
