import { markTransient, SwitchmasterError } from '../../../src/errors.ts';
import { parseFailoverOptions } from '../../../src/options/failover.ts';
import type { Settings } from '../../../src/topology/state/topology.ts';
import {
  A,
  B,
  aborted,
  cases,
  connected,
  isDown,
  isMaster,
  isReplicaOf,
  lost,
  polledAt,
  promoted,
  promotedChanges,
  reports,
  settled,
  stage,
  start,
  tick,
  type History,
  type ObservationAt,
} from './history.ts';

const timeout = new SwitchmasterError('TIMED_OUT', 'No reply.');
const loading = markTransient(new SwitchmasterError('MASTER_UNREACHABLE', 'Loading.'));
const candidateFails =
  (error: Error): ObservationAt =>
  (askedAt) => ({ type: 'role', address: B, askedAt, role: { kind: 'unreachable', error } });
const candidateTimesOut = candidateFails(timeout);
const leaderTimesOut: ObservationAt = (now) => {
  const observation = lost('s1')(now);
  return observation.type === 'sentinel'
    ? { ...observation, view: { ...observation.view, error: timeout } }
    : observation;
};
const selected: History = [...settled, [100, stage('s1', 'selected', B)]];
const staysReplica: History = [...selected, [150, isReplicaOf(B, A)], [1000, isReplicaOf(B, A)]];
const othersName = (at: number): History[number] => [at, reports('s2', A), reports('s3', A), isMaster(A)];

cases('the hold for a candidate', [
  {
    title: 'is longer while it is silent',
    history: [...selected, [1100, candidateTimesOut], [2100, candidateTimesOut], [10_100, tick]],
    actions: [start, '100 hold failover', '10100 release deadline'],
  },
  {
    title: 'is longer if its leader is silent too',
    history: [...selected, [1500, candidateTimesOut, leaderTimesOut], othersName(9000)],
    actions: [start, '100 hold failover'],
  },
  {
    title: 'outlasts a reply and a closed connection after a stall',
    history: [...selected, [1100, candidateTimesOut], [3000, isDown(B)], [3500, isReplicaOf(B, A)]],
    actions: [start, '100 hold failover'],
  },
  {
    title: 'is not longer if it refuses connections, and does not begin again',
    history: [...selected, [200, isDown(B)], [1100, isDown(B)], [2100, tick], [3000, candidateTimesOut]],
    actions: [start, '100 hold failover', '2100 release deadline'],
  },
  {
    title: 'is not longer if it rejects the promotion',
    history: [...staysReplica, [9000, tick]],
    actions: [start, '100 hold failover', '2100 release deadline'],
  },
  {
    title: 'is not longer if it has restarted, and is loading its data',
    history: [...selected, [200, isDown(B)], [1100, candidateFails(loading)], [9000, tick]],
    actions: [start, '100 hold failover', '2100 release deadline'],
  },
  {
    title: 'is longer if it has replied only before the promotion, and no poll has timed out yet',
    history: [...selected, [150, isReplicaOf(B, A)], [9000, tick]],
    actions: [start, '100 hold failover'],
  },
  {
    title: 'ends when its leader closes the connection',
    history: [...selected, [1100, candidateTimesOut], [3000, lost('s1'), candidateTimesOut]],
    actions: [start, '100 hold failover', '3000 release deadline'],
  },
  {
    title: 'is limited by an explicit timeout',
    settings: parseFailoverOptions({ name: 'mymaster', hold: { timeoutMs: 2000 } }),
    history: [...selected, [1100, candidateTimesOut], [9000, tick]],
    actions: [start, '100 hold failover', '2100 release deadline'],
  },
]);

const withTls = (options = {}): Partial<Settings> => ({
  ...parseFailoverOptions({ name: 'mymaster', ...options }),
  usesTls: true,
});
const promotionSent: History = [...selected, [200, stage('s1', 'waiting', B)]];

cases('with TLS, the hold for a silent candidate', [
  {
    title: 'outlasts the handshakes that follow the promotion',
    settings: withTls(),
    history: [
      ...promotionSent,
      [1200, candidateTimesOut],
      [10_200, candidateTimesOut],
      [30_200, candidateTimesOut],
    ],
    actions: [start, '100 hold failover', '30200 release deadline'],
  },
  {
    title: 'is as long as without TLS if the promotion has not been sent',
    settings: withTls(),
    history: [...selected, [1200, candidateTimesOut], [10_100, tick]],
    actions: [start, '100 hold failover', '10100 release deadline'],
  },
  {
    title: 'is limited by an explicit timeout',
    settings: withTls({ hold: { timeoutMs: 5000 } }),
    history: [...promotionSent, [1200, candidateTimesOut], [5200, candidateTimesOut]],
    actions: [start, '100 hold failover', '5200 release deadline'],
  },
]);

cases('without TLS, the hold for a silent candidate', [
  {
    title: 'is no longer once the promotion has been sent',
    settings: parseFailoverOptions({ name: 'mymaster' }),
    history: [...promotionSent, [1200, candidateTimesOut], [10_200, candidateTimesOut]],
    actions: [start, '100 hold failover', '10200 release deadline'],
  },
]);

/** The hold expires at 10 200. */
const silentUntilLimit: History = [...promotionSent, [1200, candidateTimesOut], [10_100, candidateTimesOut]];
const announcesAt = (at: number): History[number] => [at, reports('s2', B, 2), isMaster(B)];
const movedAt = (at: number): string[] => [start, '100 hold failover', `${at} move A→B announcement`];

cases('a promotion at the end of the hold gets the queue', [
  {
    title: 'if the next poll shows it',
    history: [...silentUntilLimit, [10_250, isMaster(B)], announcesAt(11_000)],
    actions: movedAt(11_000),
  },
  {
    title: 'if a poll from before the limit times out',
    history: [...silentUntilLimit, [10_600, polledAt(10_103, candidateTimesOut)], announcesAt(11_000)],
    actions: movedAt(11_000),
  },
  {
    title: 'if it closes the connection of the next poll',
    history: [...silentUntilLimit, [10_250, isDown(B)], [10_260, isMaster(B)], announcesAt(11_000)],
    actions: movedAt(11_000),
  },
  {
    title: 'if the candidate replies to the next poll just before it',
    history: [...silentUntilLimit, [10_250, isReplicaOf(B, A)], [10_260, isMaster(B)], announcesAt(11_000)],
    actions: movedAt(11_000),
  },
  {
    title: 'if the leader sends it just before the limit',
    history: [
      ...staysReplica,
      [2090, stage('s1', 'waiting', B)],
      [2150, isReplicaOf(B, A)],
      announcesAt(3000),
    ],
    actions: movedAt(3000),
  },
  {
    title: 'if its leader is silent',
    history: [
      ...silentUntilLimit,
      [10_150, leaderTimesOut],
      othersName(10_200),
      [10_250, isMaster(B)],
      othersName(21_000),
      announcesAt(22_000),
    ],
    actions: movedAt(22_000),
  },
]);

cases('after its limit, the hold for a promotion ends', [
  {
    title: 'once a candidate that was silent has stayed a replica',
    history: [...silentUntilLimit, [10_250, isReplicaOf(B, A)], [10_600, isReplicaOf(B, A)]],
    actions: [start, '100 hold failover', '10600 release deadline'],
  },
  {
    title: 'without another poll if the leader aborts',
    history: [...silentUntilLimit, [10_250, aborted('s1')]],
    actions: [start, '100 hold failover', '10250 release aborted'],
  },
]);

cases('the hold for a silent leader', [
  {
    title: 'is longer before the promotion',
    history: [...staysReplica, [1500, leaderTimesOut], othersName(1700), [10_100, isReplicaOf(B, A)]],
    actions: [start, '100 hold failover', '10100 release deadline'],
  },
  {
    title: 'is longer after the promotion',
    settings: { switchOn: 'announcement' },
    history: [...promoted, [1500, leaderTimesOut], othersName(10_200), othersName(30_200)],
    actions: [start, '100 hold failover', '30200 release confirmed'],
  },
]);

const masterTimesOut: ObservationAt = (askedAt) => ({
  type: 'role',
  address: A,
  askedAt,
  role: { kind: 'unreachable', error: timeout },
});
const hostIsSilent: History = [...promoted, [1500, leaderTimesOut, masterTimesOut], [2100, tick]];

cases('the hold after a promotion, if the leader and the master are silent together,', [
  {
    title: 'lasts until the announcement, although the master replies first',
    settings: { switchOn: 'announcement' },
    history: [
      ...hostIsSilent,
      othersName(2500),
      [5000, reports('s2', B, 2), reports('s3', B, 2), isMaster(B)],
    ],
    actions: [start, '100 hold failover', '5000 move A→B announcement'],
  },
  {
    title: 'ends after 30 s if the master is back',
    settings: { switchOn: 'announcement' },
    history: [...hostIsSilent, othersName(10_200), othersName(30_200)],
    actions: [start, '100 hold failover', '30200 release confirmed'],
  },
  {
    title: 'has no limit while the master is gone',
    settings: { switchOn: 'announcement' },
    history: [...hostIsSilent, [60_000, reports('s2', A), reports('s3', A), masterTimesOut]],
    actions: [start, '100 hold failover'],
  },
]);

cases('an early move is undone', [
  {
    title: 'late if the leader is silent',
    history: [...promoted, [1500, leaderTimesOut], othersName(1700), othersName(10_200)],
    actions: [...promotedChanges, '1500 hold leader-lost', '10200 move B→A undone'],
  },
  {
    title: 'soon if the leader has closed its connection',
    history: [...promoted, [1500, lost('s1')], othersName(1700)],
    actions: [...promotedChanges, '1500 hold leader-lost', '1700 move B→A undone'],
  },
]);

const leaderReturns: History[number] = [
  3600,
  connected('s1'),
  reports('s1', A, 1, { failover: { stage: 'promoting', candidate: B } }),
];
const delayed: History = [...staysReplica, [1500, leaderTimesOut], leaderReturns];

cases('a leader that waits for a restarting candidate', [
  {
    title: 'starts another hold when it promotes',
    history: [...selected, [200, isDown(B)], [1100, isDown(B)], [5000, stage('s1', 'waiting', B)]],
    actions: [start, '100 hold failover', '2100 release deadline', '5000 hold failover'],
  },
]);

cases('a leader that has stalled before the promotion', [
  {
    title: 'ends the hold when it replies, and starts another when it promotes',
    history: [...delayed, [33_600, stage('s1', 'waiting', B)]],
    actions: [start, '100 hold failover', '3600 release deadline', '33600 hold failover'],
  },
]);
