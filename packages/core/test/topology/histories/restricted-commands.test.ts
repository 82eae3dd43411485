import type { RoleDetail } from '../../../src/topology/replies/node-role.ts';
import type { NodeAddress } from '../../../src/address.ts';
import {
  A,
  aborted,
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

/** A sentinel that allows only `GET-MASTER-ADDR-BY-NAME`, so it reports no config epoch and no peers. */
const names = (sentinel: string, master: NodeAddress): ObservationAt =>
  reports(sentinel, master, 0, { of: [], isComplete: false });

/** Three such sentinels. */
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

cases('with sentinels that report only the master address', [
  { title: 'the master is discovered', history: namesOnly, actions: [start] },
  {
    title: 'one sentinel is enough',
    history: [[0, connecting('s1'), connected('s1'), names('s1', A), isMaster(A)]],
    actions: [start],
  },
  {
    title: 'a crash is followed once a majority reports another node',
    history: [
      ...namesOnly,
      [900, isDown(A)],
      [1000, names('s1', B), isMaster(B)],
      [1400, names('s2', B), isMaster(B)],
    ],
    actions: [start, '1400 move A→B announcement'],
  },
  {
    title: 'a planned failover is followed when the old master is demoted',
    history: [...namesOnly, [500, isReplicaOf(A, B)], [503, isMaster(B)]],
    actions: [start, '500 hold demoted', '503 move A→B demotion'],
  },
  {
    title: 'failovers are still followed after permissions were removed',
    history: [
      ...ticking,
      [1000, ...threeSentinels.map((s) => names(s, A)), isMaster(A)],
      [2000, isDown(A), ...threeSentinels.map((s) => names(s, B))],
      [2010, isMaster(B)],
    ],
    actions: [start, '2010 move A→B announcement'],
  },
]);

const allName = (address: NodeAddress): ObservationAt[] => threeSentinels.map((s) => names(s, address));

/** The reports cannot show the failover that the leader's events have started. */
const selected: History = [
  ...namesOnly,
  [100, stage('s1', 'selected', B)],
  [160, stage('s1', 'waiting', B)],
  [165, ...allName(A), isMaster(A)],
];

cases('a planned failover without SENTINEL MASTER', [
  {
    title: 'is held until the leader of a coordinated one would have disconnected the clients',
    history: [
      ...selected,
      [170, isMaster(B)],
      [600, ...allName(A), isMaster(A), isMaster(B)],
      [1100, stage('s1', 'promoted', B)],
      [1150, ...allName(B), isMaster(B)],
      [1300, isMaster(B)],
    ],
    actions: [start, '100 hold failover', '1200 move A→B promotion'],
  },
  {
    title: 'ends when the leader aborts it',
    history: [...selected, [500, aborted('s1'), isMaster(A), isReplicaOf(B, A)]],
    actions: [start, '100 hold failover', '500 release aborted'],
  },
]);

cases('with nodes that report only their role', [
  {
    title: 'a planned failover is held from halfway to the promotion, and followed at the promotion',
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

cases(
  'with nodes that do not report their role',
  [
    { title: 'the sentinels decide which node is the master', history: silent, actions: [start] },
    {
      title: 'a failover is followed at the announcement, not at the promotion',
      history: [
        ...silent,
        [100, stage('s1', 'selected', B), stage('s1', 'waiting', B), master(B, 'nothing')],
        [300, reports('s1', B, 2), master(B, 'nothing')],
        [400, reports('s2', B, 2), master(B, 'nothing')],
        [500, master(A, 'nothing')],
      ],
      actions: [start, '100 hold failover', '400 move A→B announcement'],
    },
  ],
  { including: ['stale'] },
);

cases('with sentinels that send no events', [
  {
    title: 'a promoted replica triggers a query, which reveals the failover',
    history: [
      ...ticking,
      [50, isRefused('sentinel', 'SUBSCRIBE'), isReplicaOf(B, A)],
      [200, isMaster(B)],
      [202, reports('s1', A, 1, { failover: { stage: 'waiting', candidate: B } })],
      [205, isMaster(B)],
      [300, reports('s2', B, 2)],
    ],
    actions: [start, '50 restricted SUBSCRIBE', '202 hold failover', '300 move A→B announcement'],
  },
]);

cases('a denied command', [
  {
    title: 'is reported once for the sentinels and once for the nodes',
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
