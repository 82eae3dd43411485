import { expect, it } from 'vitest';
import { formatAddress, type NodeAddress } from '../address.ts';
import { SwitchmasterError } from '../errors.ts';
import { listReplicas, noMasterError, type NodeReport } from './node-reports.ts';

const [a, b, ip] = ['a', 'b', '10.0.0.1'].map((host) => ({ host, port: 6379 })) as [
  NodeAddress,
  NodeAddress,
  NodeAddress,
];
const replica = (node: NodeAddress, address = node, runId?: string): NodeReport => ({
  ...{ node, address, runId, isListed: true },
  role: { kind: 'replica', of: undefined, linkUp: true, offset: 0 },
});
const unreachable = (node: NodeAddress, error = new Error('connect ECONNREFUSED')): NodeReport => ({
  ...{ node, address: node },
  role: { kind: 'unreachable', error },
});

it.each<[string, NodeReport[], string[]]>([
  ['a host name', [replica(a, ip)], ['10.0.0.1:6379']],
  ['two names of one replica', [replica(a, ip, '1'), replica(b, ip, '1')], ['10.0.0.1:6379']],
  ['two replicas behind one ingress', [replica(a, ip, '1'), replica(b, ip, '2')], ['a:6379', 'b:6379']],
])('listReplicas(): %s', (_, reports, expected) => {
  expect(listReplicas(reports).map(formatAddress)).toEqual(expected);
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
