import { describe, expect, it } from 'vitest';
import { sortReplicas, leastLag, sameZone, weighted, type ReadableReplica } from './replica-selector.ts';

const r1: ReadableReplica = { host: 'r1', port: 6379, zone: 'a', lagBytes: 20 };
const r2: ReadableReplica = { host: 'r2', port: 6379, zone: 'b', lagBytes: 0 };
const r3: ReadableReplica = { host: 'r3', port: 6379, zone: undefined, lagBytes: 10 };
const all = [r1, r2, r3];

it.each([
  ['sameZone() sorts replicas in the zone first', sameZone('b'), [r2, r1, r3]],
  ['sameZone() keeps the order if no replica is in the zone', sameZone('c'), all],
  ['leastLag sorts the most up-to-date replica first', leastLag, [r2, r3, r1]],
  [
    'selectors can be combined',
    (some: readonly ReadableReplica[]) => sameZone('a')(leastLag(some)),
    [r1, r2, r3],
  ],
  ['omitted replicas come last', () => [r3], [r3, r1, r2]],
  ['a selector may return copies', () => [{ ...r2 }], [r2, r1, r3]],
  ['unknown addresses are ignored', () => [{ ...r1, host: 'r9' }], all],
])('%s', (_, prefer, order) => expect(sortReplicas(all, prefer)).toEqual(order));

describe('weighted()', () => {
  it('picks replicas in proportion to their weights', () => {
    const prefer = weighted({ 'r1:6379': 3, r2: 0 });
    const first = Array.from({ length: 1000 }, () => sortReplicas(all, prefer)[0]);
    const share = (one: ReadableReplica): number =>
      first.filter((each) => each === one).length / first.length;
    expect(share(r2)).toBe(0);
    expect(share(r1)).toBeGreaterThan(0.6);
  });

  it.each([
    [{ 'r1:x': 1 }, 'got'],
    [{ r1: -1 }, 'non-negative weights, got -1'],
    [{ r1: '3' as unknown as number }, "non-negative weights, got '3'"],
  ])('rejects %j', (weights, message) => expect(() => weighted(weights)).toThrow(message));
});
