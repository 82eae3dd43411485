import { expect, it } from 'vitest';
import { config, healthySnapshot, info, infoRow, nodes, row } from '../../../test/healthy-snapshot.ts';
import type { NodeSnapshot } from '../../snapshot/snapshot.ts';
import { writeFailure } from './verify-writes.ts';

const withInfo = (fields: Parameters<typeof info>[1]) => ({ info: info('10.0.0.1', fields) });
const inSync = (count: number) => withInfo({ min_slaves_good_slaves: count });
const configDenied = { config: row({}) };

it.each<[string, Partial<NodeSnapshot>]>([
  ['it is healthy', {}],
  ['a spare replica is missing', inSync(1)],
  ['CONFIG GET is denied, and it needs no replica', configDenied],
  ['CONFIG GET is denied, and all replicas are in sync', { ...configDenied, ...inSync(2) }],
])('the master accepts writes if %s', (_, master) => {
  expect(writeFailure(healthySnapshot(nodes({ '10.0.0.1': master })))).toBeUndefined();
});

it.each<[string, Partial<NodeSnapshot>, RegExp]>([
  ['too few replicas', { ...inSync(1), config: config({ 'min-replicas-to-write': 2 }) }, /^No writes/],
  ['no memory', withInfo({ maxmemory: 9, used_memory: 10, maxmemory_policy: 'noeviction' }), /^No writes/],
  ['a disk error', { pingError: 'MISCONF' }, /^No writes/],
  ['INFO denied', { info: infoRow({}) }, /^It is unknown/],
  [
    'CONFIG GET denied and a missing replica',
    { ...configDenied, ...inSync(1) },
    /^It is unknown.*CONFIG GET/,
  ],
])('a master with %s fails the check', (_, master, expected) => {
  expect(writeFailure(healthySnapshot(nodes({ '10.0.0.1': master })))).toMatch(expected);
});
