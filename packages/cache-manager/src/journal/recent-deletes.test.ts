import { describe, expect, it } from 'vitest';
import { RecentDeletes } from './recent-deletes.ts';

function taken(deleted: RecentDeletes, from = 0): string[] {
  return deleted.takeSince(from, 'all');
}

describe('RecentDeletes', () => {
  it('returns only the newest keys, and then is empty', () => {
    const deleted = new RecentDeletes(3);
    for (const name of ['a', 'b', 'c', 'd', 'e', 'f', 'g']) deleted.add(name, 0);
    expect([taken(deleted), taken(deleted)]).toEqual([['e', 'f', 'g'], []]);
  });

  it('lists a key once, at the time of its last delete', () => {
    const deleted = new RecentDeletes(3);
    for (const [at, name] of ['a', 'b', 'c', 'd', 'b'].entries()) deleted.add(name, at);
    expect(taken(deleted, 3)).toEqual(['d', 'b']);
  });

  it('marks a key as rewritten only if the write came after the last delete', () => {
    const deleted = new RecentDeletes(2);
    for (const name of ['a', 'b']) deleted.add(name, 0);
    for (const name of ['a', 'b', 'c']) deleted.written(name);
    deleted.add('b', 1);
    expect([deleted.takeSince(0, 'not-rewritten'), taken(deleted)]).toEqual([['b'], ['a']]);
  });
});
