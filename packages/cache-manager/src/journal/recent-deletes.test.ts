import { describe, expect, it } from 'vitest';
import { RecentDeletes } from './recent-deletes.ts';

function taken(deleted: RecentDeletes, from = 0): string[] {
  return deleted.take(({ at }) => at >= from);
}

describe('RecentDeletes', () => {
  it('returns only the newest keys, and then is empty', () => {
    const deleted = new RecentDeletes(3);
    for (const name of ['a', 'b', 'c', 'd', 'e', 'f', 'g']) deleted.add(name, { at: 0, number: 1 });
    expect([taken(deleted), taken(deleted)]).toEqual([['e', 'f', 'g'], []]);
  });

  it('lists a key once, at the time of its last delete', () => {
    const deleted = new RecentDeletes(3);
    for (const [at, name] of ['a', 'b', 'c', 'd', 'b'].entries()) deleted.add(name, { at, number: at });
    expect([taken(deleted, 3), taken(deleted)]).toEqual([['d', 'b'], ['c']]);
  });
});
