/* oxlint-disable typescript/no-deprecated -- Tests a deprecated export. */
import { expect, it } from 'vitest';
import { RecentWrites } from '../connection/recent-writes.ts';
import { ReadRoute } from './read-route.ts';

it.each([
  ['get', true],
  ['mget', true],
  ['eval_ro', true],
  ['set', false],
  ['eval', false],
  ['scan', false],
  ['hscan', false],
  ['xread', false],
  ['ping', false],
  ['json.get', false],
])('%s may go to a replica: %s', (name, expected) => {
  expect(new ReadRoute(new RecentWrites(1000)).leadsToReplica(name)).toBe(expected);
});

it('reads go to the master during a write and for afterWriteMs after it', () => {
  let now = 0;
  const writes = new RecentWrites(1000, () => now);
  const route = new ReadRoute(writes);
  const [first, second] = [writes.write(), writes.write()];
  expect(route.leadsToReplica('get')).toBe(false);
  first();
  now = 5000;
  expect(route.leadsToReplica('get')).toBe(false);
  second();
  now = 5999;
  expect(route.leadsToReplica('get')).toBe(false);
  now = 6000;
  expect(route.leadsToReplica('get')).toBe(true);
});

it('reads go to the master between WATCH and EXEC', () => {
  const route = new ReadRoute(new RecentWrites(1000));
  route.leadsToReplica('watch');
  expect(route.leadsToReplica('get')).toBe(false);
  route.leadsToReplica('exec');
  expect(route.leadsToReplica('get')).toBe(true);
});
