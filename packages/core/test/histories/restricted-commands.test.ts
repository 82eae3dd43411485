import type { RoleDetail } from '../../src/topology/node-role.ts';
import type { NodeAddress } from '../../src/address.ts';
import {
  A,
  B,
  cases,
  connected,
  connecting,
  isDown,
  isMaster,
  isRefused,
  isReplicaOf,
  reports,
  stage,
  start,
  ticking,
  threeSentinels,
  type History,
  type ObservationAt,
} from './history.ts';

/** A sentinel that answers only the question for the master: it names no config epoch and no other sentinel. */
const names = (sentinel: string, master: NodeAddress): ObservationAt =>
  reports(sentinel, master, 0, { of: [] });

/** Three of them. */
const namesOnly: History = [
  [
    0,
    ...threeSentinels.map(connecting),
    ...threeSentinels.map(connected),
    ...threeSentinels.map((s) => names(s, A)),
    isMaster(A),
  ],
];

const master =
  (address: NodeAddress, detail: RoleDetail): ObservationAt =>
  () => ({ type: 'role', address, role: { kind: 'master', offset: 0, detail } });
const replica =
  (address: NodeAddress): ObservationAt =>
  () => ({
    ...{ type: 'role', address },
    role: { kind: 'replica', of: undefined, linkUp: true, offset: 0, detail: 'role' },
  });

cases('with sentinels that tell only the address of the master', [
  { title: 'that is the master', history: namesOnly, actions: [start] },
  {
    title: 'one is enough',
    history: [[0, connecting('s1'), connected('s1'), names('s1', A), isMaster(A)]],
    actions: [start],
  },
  {
    title: 'a crash is followed when most of them name another node, and not when one does',
    history: [
      ...namesOnly,
      [900, isDown(A)],
      [1000, names('s1', B), isMaster(B)],
      [1400, names('s2', B), isMaster(B)],
    ],
    actions: [start, '1400 move A→B announcement'],
  },
  {
    title: 'a planned failover is followed when the old master says whose replica it is',
    history: [...namesOnly, [500, isReplicaOf(A, B)], [503, isMaster(B)]],
    actions: [start, '500 hold demoted', '503 move A→B demotion'],
  },
  {
    title: 'a deployment whose sentinels told more before is followed on',
    history: [
      ...ticking,
      [1000, ...threeSentinels.map((s) => names(s, A)), isMaster(A)],
      [2000, isDown(A), ...threeSentinels.map((s) => names(s, B))],
      [2010, isMaster(B)],
    ],
    actions: [start, '2010 move A→B announcement'],
  },
]);

cases('with nodes that tell only their role', [
  {
    title: 'a planned failover is followed at the promotion, after a hold of half of the time until then',
    history: [
      ...ticking,
      [100, stage('s1', 'selected', B)],
      [101, reports('s1', A, 1, { leading: true, tickMs: 100 }), master(A, 'role'), replica(B)],
      [200, stage('s1', 'waiting', B)],
      [201, master(B, 'role')],
    ],
    actions: [start, '145 hold failover', '201 move A→B promotion'],
  },
]);

const silent: History = [
  [
    0,
    ...threeSentinels.map(connecting),
    ...threeSentinels.map(connected),
    ...threeSentinels.map((s) => reports(s, A)),
    master(A, 'nothing'),
  ],
];

cases('with nodes that tell nothing of their role: stale masters are not told of', [
  { title: 'the sentinels say which one is the master', history: silent, actions: [start] },
  {
    title: 'a failover is followed when they announce it, and not at the promotion',
    history: [
      ...silent,
      [100, stage('s1', 'selected', B), stage('s1', 'waiting', B), master(B, 'nothing')],
      [300, reports('s1', B, 2), master(B, 'nothing')],
      [400, reports('s2', B, 2), master(B, 'nothing')],
      [500, master(A, 'nothing')],
    ],
    actions: [start, '100 hold failover', '400 move A→B announcement'],
  },
]);

cases('with sentinels that tell no events', [
  {
    title: 'a replica that says that it is a master has them asked, and they tell of the failover',
    history: [
      ...ticking,
      [50, isRefused('sentinel', 'SUBSCRIBE'), isReplicaOf(B, A)],
      [200, isMaster(B)],
      [202, reports('s1', A, 1, { failover: { stage: 'waiting', candidate: B } })],
      [205, isMaster(B)],
    ],
    actions: [start, '50 restricted SUBSCRIBE', '202 hold failover', '205 move A→B promotion'],
  },
]);

cases('what is refused', [
  {
    title: 'is told once for all sentinels and once for all nodes',
    history: [
      ...ticking,
      [
        100,
        isRefused('sentinel', 'SUBSCRIBE'),
        isRefused('sentinel', 'SUBSCRIBE'),
        isRefused('node', 'ROLE'),
      ],
      [200, isRefused('node', 'ROLE'), isRefused('node', 'INFO')],
    ],
    actions: [start, '100 restricted SUBSCRIBE', '100 restricted ROLE', '200 restricted INFO'],
  },
]);
