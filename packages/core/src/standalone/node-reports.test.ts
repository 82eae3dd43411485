import { describe, expect, it } from 'vitest';
import type { NodeAddress } from '../address.ts';
import { SwitchmasterError } from '../errors.ts';
import { selectMaster, noMasterError, type NodeReport } from './node-reports.ts';

const [a, b, c] = ['a', 'b', 'c'].map((host) => ({ host, port: 6379 })) as [
  NodeAddress,
  NodeAddress,
  NodeAddress,
];
const master = (address: NodeAddress, offset = 0): NodeReport => ({
  address,
  role: { kind: 'master', offset },
});
const replica = (address: NodeAddress, of?: NodeAddress, linkUp = true): NodeReport => ({
  address,
  role: { kind: 'replica', of, linkUp, offset: 0 },
});
const unreachable = (address: NodeAddress, error = new Error('connect ECONNREFUSED')): NodeReport => ({
  address,
  role: { kind: 'unreachable', error },
});

describe('selectMaster()', () => {
  it.each<[string, NodeReport[], NodeAddress | undefined, NodeAddress | undefined]>([
    ['picks the node with the role master', [replica(a, b), master(b)], undefined, b],
    ['keeps the current master while it has that role', [master(a, 9), master(b)], b, b],
    ['drops the current master once it is a replica', [replica(a, b), master(b)], a, b],
    ['picks the highest offset among several masters', [master(a, 1), master(b, 2)], undefined, b],
    [
      'picks the master of the replicas if it is not configured',
      [replica(a, c), replica(b, c)],
      undefined,
      c,
    ],
    [
      'ignores the master of a disconnected replica',
      [replica(a, c, false), unreachable(b)],
      undefined,
      undefined,
    ],
    ['finds none if no node replies', [unreachable(a)], undefined, undefined],
  ])('%s', (_, reports, current, expected) => {
    expect(selectMaster(reports, current)).toEqual(expected);
  });
});

it.each<[string, NodeReport[], string]>([
  ['an unreachable node', [unreachable(a)], 'connect ECONNREFUSED'],
  [
    'several',
    [unreachable(a), unreachable(b)],
    'No node replied. connect ECONNREFUSED. connect ECONNREFUSED.',
  ],
  [
    'replicas only',
    [replica(a), unreachable(b)],
    'None of the nodes is a master: a:6379 is a replica. connect ECONNREFUSED.',
  ],
  [
    'a configuration error takes precedence',
    [unreachable(a), unreachable(b, new SwitchmasterError('AUTH_REFUSED', 'check `node.password`'))],
    'check `node.password`',
  ],
])('noMasterError(): %s', (_, reports, message) => {
  expect(noMasterError(reports).message).toBe(message);
});
