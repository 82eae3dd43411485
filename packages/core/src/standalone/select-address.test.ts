import { expect, it } from 'vitest';
import type { NodeAddress } from '../address.ts';
import type { NodeReport } from './node-reports.ts';
import { selectAddress } from './select-address.ts';

const at = (host: string): NodeAddress => ({ host, port: 6379 });
const roles = {
  master: { kind: 'master', offset: 0 },
  replica: { kind: 'replica', of: undefined, linkUp: true, offset: 0 },
  down: { kind: 'unreachable', error: new Error('ECONNREFUSED') },
} as const;
const says = (host: string, role: keyof typeof roles, runId?: string): NodeReport => ({
  ...{ node: at('name'), address: at(host) },
  ...{ role: roles[role], runId },
});

it.each<[string, string[], NodeReport[], string]>([
  [
    'the known master before a second one',
    ['b', 'a'],
    [says('b', 'master', '2'), says('a', 'master', '1')],
    'a',
  ],
  ['the same if its last poll has failed', ['b', 'a'], [says('b', 'master', '2'), says('a', 'down')], 'a'],
  [
    'another address of that process if it has',
    ['a', 'b'],
    [says('a', 'down'), says('b', 'master', '1')],
    'b',
  ],
  ['a new record', ['b'], [says('a', 'master', '1')], 'b'],
  ['the master among new records', ['b', 'c', 'd'], [says('b', 'replica'), says('d', 'master')], 'd'],
  ['the known master if the record leads to a replica', ['b'], [says('b', 'replica')], 'a'],
  ['not if it leads to a server that is down', ['b'], [says('b', 'down')], 'b'],
  ['the known master without a record', [], [], 'a'],
])('%s', (_, resolved, reports, expected) => {
  const known = { address: at('a'), kind: 'master', runId: '1' } as const;
  expect(selectAddress(resolved.map(at), reports, known).host).toBe(expected);
});
