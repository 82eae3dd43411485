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
const away = (address: NodeAddress, error = new Error('connect ECONNREFUSED')): NodeReport => ({
  address,
  role: { kind: 'unreachable', error },
});

describe('the master among nodes', () => {
  it.each<[string, NodeReport[], NodeAddress | undefined, NodeAddress | undefined]>([
    ['says so', [replica(a, b), master(b)], undefined, b],
    ['stays as long as it says so', [master(a, 9), master(b)], b, b],
    ['is not the one in use any more once that says otherwise', [replica(a, b), master(b)], a, b],
    ['is the one that has got furthest, of several', [master(a, 1), master(b, 2)], undefined, b],
    ['is the one that replicas follow, where it was not given', [replica(a, c), replica(b, c)], undefined, c],
    ['is not whom a replica has lost', [replica(a, c, false), away(b)], undefined, undefined],
    ['is none where nobody answers', [away(a)], undefined, undefined],
  ])('%s', (_, answers, inUse, expected) => {
    expect(selectMaster(answers, inUse)).toEqual(expected);
  });
});

it.each<[string, NodeReport[], string]>([
  ['a node that is away', [away(a)], 'connect ECONNREFUSED'],
  ['several', [away(a), away(b)], 'No node replied. connect ECONNREFUSED. connect ECONNREFUSED.'],
  [
    'replicas only',
    [replica(a), away(b)],
    'None of the nodes is a master: a:6379 is a replica. connect ECONNREFUSED.',
  ],
  [
    'what can be mended, first of all',
    [away(a), away(b, new SwitchmasterError('AUTH_REFUSED', 'check `node.password`'))],
    'check `node.password`',
  ],
])('why there is none: %s', (_, answers, message) => {
  expect(noMasterError(answers).message).toBe(message);
});
