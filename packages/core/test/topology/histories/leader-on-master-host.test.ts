import type { NodeAddress } from '../../../src/address.ts';
import {
  A,
  B,
  cases,
  connected,
  connecting,
  isDown,
  isMaster,
  isReplicaOf,
  lost,
  reports,
  settled,
  stage,
  start,
  threeSentinels,
  tick,
  type History,
  type ObservationAt,
} from './history.ts';

/** s2 reports that s1 runs on this host. */
const findsLeaderOn =
  (host: string): ObservationAt =>
  (now) => {
    const observation = reports('s2', A)(now);
    if (observation.type !== 'report') return observation;
    const peers = observation.report.peers.map((peer) =>
      peer.id === 'id-s1' ? { ...peer, address: { host, port: 26379 } } : peer,
    );
    return { ...observation, report: { ...observation.report, peers } };
  };

const isMasterAt =
  (address: NodeAddress, peer: string): ObservationAt =>
  () => ({ type: 'role', address, peer, role: { kind: 'master', offset: 0 } });

const promotes = (candidate: NodeAddress = B): History => [
  [100, stage('s1', 'selected', candidate)],
  [160, stage('s1', 'waiting', candidate)],
  [170, isMaster(candidate)],
];

const shared: History = [...settled, [10, findsLeaderOn(A.host)]];
const promoted: History = [...shared, ...promotes()];
const seenByLeader: History = [
  ...promoted,
  [1100, stage('s1', 'promoted', B), reports('s1', B, 2, { leading: true }), isMaster(B)],
];
const held = [start, '100 hold failover'];

cases("a leader on the master's host", [
  {
    title: 'is followed only once another sentinel reports the new master',
    history: [...seenByLeader, [1150, reports('s3', B, 2)]],
    actions: [...held, '1150 move A→B announcement'],
  },
  {
    title: 'causes no move if it is stopped after the promotion',
    history: [
      ...promoted,
      [670, lost('s1'), isMaster(B)],
      [1590, reports('s3', A), isMaster(A), isMaster(B)],
      [1670, reports('s3', A)],
      [9000, isReplicaOf(B, A)],
    ],
    actions: [...held, '9000 release confirmed'],
  },
  {
    title: 'causes no move if it is stopped just before the others learn of the promotion',
    history: [
      ...seenByLeader,
      [1110, lost('s1')],
      [1590, reports('s3', A), isMaster(A), isMaster(B)],
      [1670, reports('s3', A)],
      [9000, isReplicaOf(B, A)],
    ],
    actions: [...held, '9000 release confirmed'],
  },
  {
    title: 'is not followed if the master stops first',
    history: [...promoted, [300, isDown(A), isMaster(B)]],
    actions: held,
  },
  {
    title: 'is followed once it has ended the failover',
    history: [...seenByLeader, [1300, reports('s1', B, 2)]],
    actions: [...held, '1300 move A→B announcement'],
  },
  {
    title: 'is not followed after hold.timeoutMs',
    history: [...promoted, [2050, isMaster(B)], [3000, tick]],
    actions: held,
  },
  {
    title: 'is followed at the promotion if holds are disabled',
    settings: { holdTimeoutMs: undefined },
    history: promoted,
    actions: [start, '170 move A→B promotion'],
  },
  {
    title: 'is followed at the promotion after a crash of the master',
    history: [...shared, [50, isDown(A)], ...promotes()],
    actions: [...held, '170 move A→B promotion'],
  },
  {
    title: 'is followed at the promotion of a replica on the same host',
    history: [...shared, ...promotes({ ...A, port: 6380 })],
    actions: [...held, '170 move A→- promotion'],
  },
  {
    title: "is recognized by the IP address of the master's name",
    history: [...settled, [10, findsLeaderOn('10.9.0.1'), isMasterAt(A, '10.9.0.1 6379')], ...promotes()],
    actions: held,
  },
  {
    title: 'is not assumed from the address of a gateway',
    history: [...settled, [10, findsLeaderOn('10.9.0.1'), isMasterAt(A, '10.9.0.1 7001')], ...promotes()],
    actions: [...held, '170 move A→B promotion'],
  },
  {
    title: 'is not assumed on loopback, where one host has many addresses',
    history: [...settled, [10, findsLeaderOn('127.0.0.1'), isMasterAt(A, '127.0.0.1 6379')], ...promotes()],
    actions: [...held, '170 move A→B promotion'],
  },
  {
    title: 'does not delay a failover that another sentinel leads',
    history: [
      ...shared,
      [100, stage('s3', 'selected', B)],
      [160, stage('s3', 'waiting', B)],
      [170, isMaster(B)],
    ],
    actions: [...held, '170 move A→B promotion'],
  },
  {
    title: 'is not followed by a resolver that starts after the promotion',
    history: [
      [0, ...threeSentinels.map(connecting), ...threeSentinels.map(connected)],
      [5, reports('s1', A, 1, { failover: { stage: 'waiting', candidate: B } }), findsLeaderOn(A.host)],
      [6, reports('s3', A), isMaster(B), isMaster(A)],
      [900, isMaster(B), reports('s3', B, 2)],
    ],
    actions: ['6 start A', '6 hold failover', '900 move A→B announcement'],
  },
]);
