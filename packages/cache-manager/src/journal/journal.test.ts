import { describe, expect, it } from 'vitest';
import { Journal, maxPendingPatterns } from './journal.ts';

const settings = { maxKeys: 3, windowMs: 1000 };

function replay(journal: Journal, now = 0): string[] {
  const keys = journal.take(100);
  journal.settle(keys, 'done', now);
  return keys.toSorted();
}

function prefixes(journal: Journal): string[] {
  return journal.ranges().map(({ prefix }) => prefix);
}

describe('Journal', () => {
  it('invalidates a key until its failed delete has been replayed', async () => {
    const journal = new Journal(settings);
    journal.invalidate('n::a', 'n::', journal.mark);
    expect([await journal.isInvalid('n::a'), await journal.isInvalid('n::b'), journal.size]).toEqual([
      true,
      false,
      1,
    ]);
    const keys = journal.take(10);
    expect([keys, await journal.isInvalid('n::a'), journal.hasKeys]).toEqual([['n::a'], true, false]);
    journal.settle(keys, 'done', 0);
    expect([await journal.isInvalid('n::a'), journal.size]).toEqual([false, 0]);
  });

  it('keeps a key whose replay failed', async () => {
    const journal = new Journal(settings);
    journal.invalidate('n::a', 'n::', journal.mark);
    journal.settle(journal.take(10), 'failed', 0);
    expect([await journal.isInvalid('n::a'), journal.hasKeys]).toEqual([true, true]);
  });

  it('discards keys that the server refuses to delete', () => {
    const journal = new Journal(settings);
    journal.invalidate('n::a', 'n::', journal.mark);
    journal.discard(journal.take(10));
    expect(journal.size).toBe(0);
  });

  it('trusts a key again after a successful write', () => {
    const journal = new Journal(settings);
    journal.invalidate('n::a', 'n::', journal.mark);
    journal.invalidate('n::b', 'n::', journal.mark);
    journal.written('n::a', journal.mark);
    journal.written('n::b', journal.mark);
    expect(journal.size).toBe(0);
  });

  it('keeps a failure if the successful operation started before it', async () => {
    const journal = new Journal(settings);
    const { mark } = journal;
    journal.invalidate('n::a', 'n::', journal.mark);
    journal.clearFailed({ prefix: 'm::' });
    journal.written('n::a', mark);
    journal.cleared({ prefix: 'm::' }, 0, mark);
    expect([await journal.isInvalid('n::a'), await journal.isInvalid('m::a')]).toEqual([true, true]);
  });

  it('repeats the recent deletes that are not proven, including rewritten keys', () => {
    const journal = new Journal(settings);
    journal.deleted(['n::proven'], 0, journal.mark);
    journal.cleared({ prefix: 'm::' }, 0, 0);
    const proven = journal.lastDelete.number;
    journal.deleted(['n::a'], 0, journal.mark);
    journal.cleared({ prefix: 'o::' }, 0, 0);
    journal.written('n::a', journal.mark);
    journal.requeueRecentDeletes(0, proven);
    expect([prefixes(journal), replay(journal)]).toEqual([['o::'], ['n::a']]);
  });

  it('repeats a pending delete that a write has replaced', () => {
    const journal = new Journal(settings);
    journal.invalidate('n::a', 'n::', journal.mark);
    journal.written('n::a', journal.mark);
    journal.requeueRecentDeletes(0, 0);
    expect(replay(journal)).toEqual(['n::a']);
  });

  it('never matches the state of a tag with its filter', async () => {
    const journal = new Journal(settings);
    const counter = 'n::--cacheable--tags--:default:tag:a';
    for (const key of [counter, 'n::a', 'n::b', 'n::c']) journal.invalidate(key, 'n::', journal.mark);
    expect([await journal.isInvalid(counter), await journal.isInvalid('n::a')]).toEqual([false, true]);
  });

  it.each([
    [1000, ['n::a']],
    [1001, []],
  ])('measures the window back from the last reply, at %s ms', (lastAnswerAt, expected) => {
    const journal = new Journal(settings);
    journal.deleted(['n::a'], 0, journal.mark);
    journal.cleared({ prefix: 'm::' }, 0, 0);
    journal.requeueRecentDeletes(lastAnswerAt, 0);
    expect(prefixes(journal).length).toBe(expected.length);
    expect(replay(journal)).toEqual(expected);
  });

  it('repeats a replayed delete at the next failover', () => {
    const journal = new Journal(settings);
    journal.invalidate('n::a', 'n::', journal.mark);
    replay(journal, 10);
    journal.requeueRecentDeletes(10, 0);
    expect(replay(journal)).toEqual(['n::a']);
  });

  it('repeats a clear, and invalidates its namespace until then', async () => {
    const journal = new Journal(settings);
    journal.cleared({ prefix: 'n::' }, 0, 0);
    journal.requeueRecentDeletes(0, 0);
    expect([prefixes(journal), await journal.isInvalid('n::a'), await journal.isInvalid('nn::a')]).toEqual([
      ['n::'],
      true,
      false,
    ]);
    journal.cleared({ prefix: 'n::' }, 1, journal.mark);
    expect(await journal.isInvalid('n::a')).toBe(false);
  });

  it('keeps every stale key invalid beyond maxKeys, and hardly any other', async () => {
    const journal = new Journal({ ...settings, maxKeys: 10_000 });
    const ids = Array.from({ length: 100_000 }, (_, id) => id);
    for (const id of ids) journal.invalidate(`n::user:${2 * id}`, 'n::', journal.mark);
    expect(journal.size).toBeLessThanOrEqual(10_001);
    const countInvalid = async (offset: number): Promise<number> => {
      let count = 0;
      for (const id of ids) if (await journal.isInvalid(`n::user:${2 * id + offset}`)) count++;
      return count;
    };
    expect(await countInvalid(0)).toBe(ids.length);
    expect(await countInvalid(1)).toBeLessThan(50);
  }, 120_000);

  it('repeats only the filtered keys of a scan after a lossy failover, merged with newer ones', async () => {
    const journal = new Journal(settings);
    for (const key of 'abcd') journal.invalidate(`n::${key}`, 'n::', journal.mark);
    for (const range of journal.ranges()) journal.cleared(range, 0, journal.mark);
    expect(journal.size).toBe(0);
    for (const key of 'efgh') journal.invalidate(`n::${key}`, 'n::', journal.mark);
    journal.requeueRecentDeletes(0, 0);
    expect(
      await Promise.all(['n::a', 'n::e', 'n::z'].map(async (key) => await journal.isInvalid(key))),
    ).toEqual([true, true, false]);
  });

  it.each(['before', 'after'])(
    'a failed clear() %s an overflow invalidates the whole namespace',
    async (when) => {
      const journal = new Journal(settings);
      if (when === 'before') journal.clearFailed({ prefix: 'n::' });
      for (const key of 'abcd') journal.invalidate(`n::${key}`, 'n::', journal.mark);
      if (when === 'after') journal.clearFailed({ prefix: 'n::' });
      expect(await journal.isInvalid('n::z')).toBe(true);
    },
  );

  it('repeats the delete of a rewritten key if a lossy failover follows a lossless one', () => {
    const journal = new Journal(settings);
    journal.deleted(['n::a'], 0, journal.mark);
    journal.written('n::a', journal.mark);
    journal.requeueRecentDeletes(0, Infinity);
    expect(replay(journal)).toEqual([]);
    journal.requeueRecentDeletes(10, 0);
    expect(replay(journal)).toEqual(['n::a']);
  });

  it.each([{ prefix: 'm::' }, { prefix: 'n::', glob: 'b*' }])(
    'keeps a stale key outside the failed range %j',
    (range) => {
      const journal = new Journal(settings);
      journal.invalidate('n::a', 'n::', journal.mark);
      journal.clearFailed(range);
      expect(replay(journal)).toEqual(['n::a']);
    },
  );

  it.each<[string, (journal: Journal) => void]>([
    ['a failover', (journal) => journal.requeueRecentDeletes(0, 0)],
    ['a failed replay', (journal) => journal.settle(['n::a'], 'failed', 0)],
  ])('keeps a key that %s has invalidated during a write', (_, invalidate) => {
    const journal = new Journal(settings);
    journal.deleted(['n::a'], 0, journal.mark);
    const { mark } = journal;
    invalidate(journal);
    journal.written('n::a', mark);
    expect(replay(journal)).toEqual(['n::a']);
  });

  it('repeats the scans of all recent filters if a lossy failover follows a lossless one', () => {
    const journal = new Journal(settings);
    for (const prefix of ['m::', 'n::'])
      for (const key of 'abcd') journal.invalidate(prefix + key, prefix, journal.mark);
    for (const range of journal.ranges()) journal.cleared(range, 0, journal.mark);
    journal.requeueRecentDeletes(0, Infinity);
    expect(prefixes(journal)).toEqual([]);
    journal.requeueRecentDeletes(0, 0);
    expect(prefixes(journal)).toEqual(['m::', 'n::']);
  });

  it('repeats a clear() however many patterns have followed it', () => {
    const journal = new Journal(settings);
    journal.cleared({ prefix: 'm::' }, 0, 0);
    for (let id = 0; id < maxPendingPatterns; id++) journal.cleared({ prefix: 'n::', glob: `${id}` }, 0, 0);
    journal.requeueRecentDeletes(0, 0);
    expect([prefixes(journal)[0], journal.size]).toEqual(['m::', maxPendingPatterns + 1]);
  });

  it('copies its pending keys, those that it is replaying, and its ranges', () => {
    const journal = new Journal(settings);
    for (const key of 'ab') journal.invalidate(`n::${key}`, 'n::', journal.mark);
    journal.take(1);
    journal.clearFailed({ prefix: 'm::' });
    const copy = journal.copyPending();
    expect([journal.size, replay(copy), prefixes(copy)]).toEqual([3, ['n::a', 'n::b'], ['m::']]);
  });

  it('invalidates no other key beyond maxKeys if it keeps writes', () => {
    const journal = new Journal({ ...settings, keepsWrites: () => true });
    for (const key of 'abcd') journal.invalidate(key, '', journal.mark);
    expect([replay(journal), prefixes(journal)]).toEqual([['a', 'b', 'c'], []]);
  });

  it('keeps a write that overlaps the failure of an earlier delete, if it keeps writes', () => {
    const journal = new Journal({ ...settings, keepsWrites: () => true });
    const [deleteMark, writeMark] = [journal.nextMark(), journal.nextMark()];
    journal.beginWrites([{ name: 'a' }], writeMark);
    journal.invalidate('a', '', deleteMark);
    expect(journal.take(1)).toEqual([]);
    journal.written('a', writeMark);
    expect(journal.size).toBe(0);
  });

  it('remembers at most maxKeys successful writes', () => {
    const journal = new Journal(settings);
    for (const key of 'abcdefgh') journal.written(key, journal.nextMark());
    journal.requeueRecentDeletes(0, 0);
    expect(replay(journal)).toEqual(['f', 'g', 'h']);
  });

  it('remembers at most maxKeys successful deletes', () => {
    const journal = new Journal(settings);
    journal.deleted(['n::a', 'n::b', 'n::c', 'n::d', 'n::e'], 0, journal.mark);
    journal.requeueRecentDeletes(0, 0);
    expect(replay(journal)).toEqual(['n::c', 'n::d', 'n::e']);
  });

  it('hands out keys in batches', () => {
    const journal = new Journal(settings);
    journal.invalidate('n::w', 'n::', journal.mark);
    journal.invalidate('n::a', 'n::', journal.mark);
    journal.invalidate('n::b', 'n::', journal.mark);
    expect([journal.take(2), journal.take(2), journal.take(2)]).toEqual([['n::w', 'n::a'], ['n::b'], []]);
  });
});
