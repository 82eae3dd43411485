import type { NodeAddress } from '../../../src/address.ts';
import {
  A,
  B,
  C,
  cases,
  connected,
  connecting,
  isDown,
  lost,
  reports,
  stage,
  start,
  threeSentinels,
  type ObservationAt,
} from './history.ts';

/** A node's reply over a connection with this remote address. */
const isAt =
  (address: NodeAddress, peer: string, kind: 'master' | 'replica' = 'master'): ObservationAt =>
  () => ({
    ...{ type: 'role', address, peer },
    role: kind === 'master' ? { kind, offset: 0 } : { kind, of: A, linkUp: true, offset: 0 },
  });

/** s1 reports the master B by host name, and the others by IP address. */
const mixed = [
  connected('s1'),
  reports('s1', B),
  connected('s2'),
  reports('s2', A),
  connected('s3'),
  reports('s3', A),
];

cases('a node that sentinels report both by host name and by IP address', [
  {
    title: 'is one master',
    history: [
      [0, ...threeSentinels.map(connecting), ...mixed, isAt(A, 'one')],
      [100, lost('s3', 0), isAt(B, 'one')],
      [200, connected('s3'), reports('s3', A), isAt(A, 'one')],
      [2000, lost('s2', 1900), isAt(A, 'one')],
    ],
    actions: [start],
  },
  {
    title: 'causes only one move when it is promoted',
    history: [
      [
        0,
        ...threeSentinels.map(connecting),
        ...threeSentinels.map(connected),
        ...threeSentinels.map((s) => reports(s, A)),
        isAt(A, 'one'),
      ],
      [100, stage('s1', 'selected', B), isAt(B, 'two', 'replica')],
      [160, stage('s1', 'waiting', B)],
      [170, isAt(B, 'two')],
      [400, reports('s1', B, 2), reports('s2', C, 2)],
      [401, isAt(C, 'two')],
      [500, reports('s3', C, 2)],
    ],
    actions: [start, '100 hold failover', '170 move A→B promotion'],
  },
  {
    title: 'loses its alias when the name may have been reassigned',
    history: [
      [0, ...threeSentinels.map(connecting), ...mixed, isAt(A, 'one')],
      [100, lost('s3', 0), isAt(B, 'one')],
      [500, isDown(A)],
      [600, reports('s1', B, 2), reports('s2', B, 2)],
      [610, isAt(B, 'two')],
    ],
    actions: [start, '600 hold announced', '610 move A→B announcement'],
  },
  {
    title: 'is not confused with a different node',
    history: [
      [0, ...threeSentinels.map(connecting), ...mixed, isAt(A, 'one')],
      [100, lost('s2', 0), lost('s3', 0), isAt(B, 'two')],
    ],
    actions: [start, '100 move A→B announcement'],
  },
]);
