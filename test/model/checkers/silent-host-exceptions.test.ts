import { expect, test } from 'vitest';
import type { Loss } from './exceptions.ts';
import { silentHostExceptions } from './silent-host-exceptions.ts';

/** B is promoted at 1000 ms, and announced at 2000 ms. s1 leads, and s3 is silent from `from` to `to`, unless `silent` says otherwise. */
test.each([
  ['the silent sentinel returns more than 8 s later, and demotes it', {}, {}, true],
  ['another sentinel demotes it', {}, { by: 's2' }, false],
  ['the leader is silent, and another sentinel demotes it', { silent: 's1' }, {}, true],
  ['the leader falls silent after its first hello message', { silent: 's1', from: 2200 }, {}, false],
  ['the silent sentinel returns sooner', { to: 8900 }, {}, false],
  ['it is demoted sooner', {}, { at: 8900 }, false],
  ['the sentinel falls silent after the first hello message', { from: 2200 }, {}, false],
  ['another node is demoted', {}, { name: 'A' }, false],
])('judges a write to a new master, if %s', (_, silence, conversion, isAllowed) => {
  const { silent, from, to } = { silent: 's3', from: 1500, to: 9500, ...silence };
  const has = (_client: string, name: string, start: number, end: number): boolean =>
    name === silent && from <= end && to >= start;
  const conversions = [{ name: 'B', of: 'A', by: 's3', at: 9600, ...conversion }];
  const loss: object = {
    simulation: { world: { conversions, network: { faults: { has } } } },
    run: { node: { name: 'B' }, at: 3000 },
    undone: { at: 1000, failover: { announcedAt: 2000, leader: { name: 's1' } } },
  };
  const exception = silentHostExceptions.plain.find(({ id }) => id === 'loss-stale-sentinel');
  expect(exception?.allows(loss as Loss)).toBe(isAllowed);
});
