import { expect, test } from 'vitest';
import type { NodeAddress } from '../../../src/address.ts';
import { isForeignNode } from '../../../src/topology/identity/node-identity.ts';
import type { NodeRole } from '../../../src/topology/replies/node-role.ts';
import type { ReportedReplica } from '../../../src/topology/replies/sentinel-messages.ts';
import {
  A,
  B,
  C,
  cases,
  connected,
  connecting,
  isDown,
  isMaster,
  reports,
  runHistory,
  settled,
  start,
  threeSentinels,
  type History,
  type ObservationAt,
} from './history.ts';

const master = (runId: string | undefined, peer = 'ip1', startedBy = -60_000): NodeRole => ({
  ...{ kind: 'master', offset: 0 },
  instance: { runId, peer, startedBy },
});
const replies =
  (role: NodeRole): ObservationAt =>
  () => ({ type: 'role', address: A, role });
const sees = (sentinel: string, runId: string): ObservationAt =>
  reports(sentinel, A, 1, {
    runIds: [
      { ...A, runId, infoAgeMs: 1000 },
      { ...B, runId: 'b', infoAgeMs: 1000 },
    ],
  });
const allSee = (runId: string): ObservationAt[] => threeSentinels.map((sentinel) => sees(sentinel, runId));
const connectedTo = (runId: string | undefined): History => [
  [
    0,
    ...threeSentinels.map(connecting),
    ...threeSentinels.map(connected),
    ...allSee('first'),
    replies(master(runId)),
  ],
];

test.each<[string, ObservationAt[], NodeRole, boolean]>([
  ['the run ID that the sentinels report', allSee('first'), master('first'), false],
  ['another run ID of an older process', allSee('first'), master('other'), true],
  ['a restart that the sentinels have not noticed', allSee('first'), master('second', 'ip1', 19_500), false],
  [
    'a new process while the sentinels report another restart',
    allSee('second'),
    master('other', 'ip1', 19_500),
    true,
  ],
  [
    'a run ID that only one sentinel reports',
    [...allSee('first'), sees('s3', 'other')],
    master('other'),
    true,
  ],
  [
    'a run ID that only one sentinel contradicts',
    [...allSee('first'), sees('s3', 'other')],
    master('first'),
    false,
  ],
  ['the run ID of another node of ours', allSee('first'), master('b'), true],
  ['no run ID, because INFO is denied', allSee('first'), master(undefined), false],
  [
    'an older process, while no sentinel reports a run ID',
    threeSentinels.map((s) => reports(s, A)),
    master('other'),
    true,
  ],
  [
    'a restart, while no sentinel reports a run ID',
    threeSentinels.map((s) => reports(s, A)),
    master('second', 'ip1', 19_500),
    false,
  ],
])('whether a node is foreign: %s', (_, observations, role, isForeign) => {
  const { end } = runHistory([...connectedTo('first'), [20_000, ...observations]]);
  expect(isForeignNode(end, A, role)).toBe(isForeign);
});

cases('the master returns under its name', [
  {
    title: 'clients reconnect if it has a new IP address',
    history: [...connectedTo('first'), [100, isDown(A)], [8000, replies(master('second', 'ip2'))]],
    actions: [start, '8000 reconnect, moved', '8000 hold failover'],
  },
  {
    title: 'old sockets are closed if it has the same IP address',
    history: [...connectedTo('first'), [100, isDown(A)], [8000, replies(master('second'))]],
    actions: [start, '8000 reconnect', '8000 hold failover'],
  },
  {
    title: 'the IP address decides if INFO is denied',
    history: [
      ...connectedTo(undefined),
      [100, replies(master(undefined))],
      [8000, replies(master(undefined, 'ip2'))],
    ],
    actions: [start, '8000 reconnect, moved'],
  },
  {
    title: 'a second IP address of the same process changes nothing',
    history: [...connectedTo('first'), [8000, replies(master('first', 'ip2'))]],
    actions: [start],
  },
]);

const listing = (...nodes: NodeAddress[]): { replicas: ReportedReplica[] } => ({
  replicas: nodes.map((node) => ({
    ...node,
    healthy: true,
    masterLinkDownMs: 0,
    offset: 0,
    lagBytes: 0,
    priority: 100,
  })),
});
const withReplicaB: History = [...settled, [50, ...threeSentinels.map((s) => reports(s, A, 1, listing(B)))]];

cases('one sentinel with a higher config epoch', [
  {
    title: 'does not outvote the others with nodes that they do not know',
    history: [
      ...withReplicaB,
      [100, reports('s3', C, 9, listing({ host: 'other', port: 6379 })), isMaster(C)],
    ],
    actions: [start],
  },
  {
    title: 'is followed to a node that the others do not know yet, if it lists the old master',
    history: [...withReplicaB, [100, reports('s3', C, 2, listing(A)), isMaster(C)]],
    actions: [start, '100 hold announced', '100 move A→C announcement'],
  },
]);
