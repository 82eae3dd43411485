import { describe, expect, it } from 'vitest';
import { Journal } from './journal.ts';

const settings = { maxKeys: 3, windowMs: 1000 };

function replay(journal: Journal, now = 0): string[] {
  const keys = journal.take(100);
  journal.settle(keys, 'done', now);
  return keys.toSorted();
}

describe('Journal', () => {
  it('invalidates a key until its failed delete has been replayed', () => {
    const journal = new Journal(settings);
    journal.deleteFailed('n::a', 'n::');
    expect([journal.isInvalid('n::a'), journal.isInvalid('n::b'), journal.size]).toEqual([true, false, 1]);
    const keys = journal.take(10);
    expect([keys, journal.isInvalid('n::a'), journal.hasKeys]).toEqual([['n::a'], true, false]);
    journal.settle(keys, 'done', 0);
    expect([journal.isInvalid('n::a'), journal.size]).toEqual([false, 0]);
  });

  it('keeps a key whose replay failed', () => {
    const journal = new Journal(settings);
    journal.deleteFailed('n::a', 'n::');
    journal.settle(journal.take(10), 'failed', 0);
    expect([journal.isInvalid('n::a'), journal.hasKeys]).toEqual([true, true]);
  });

  it('discards keys that the server refuses to delete', () => {
    const journal = new Journal(settings);
    journal.deleteFailed('n::a', 'n::');
    journal.discard(journal.take(10));
    expect(journal.size).toBe(0);
  });

  it('trusts a key again after a successful write', () => {
    const journal = new Journal(settings);
    journal.deleteFailed('n::a', 'n::');
    journal.writeFailed('n::b');
    journal.written('n::a', journal.mark);
    journal.written('n::b', journal.mark);
    expect(journal.size).toBe(0);
  });

  it('keeps a failure if the successful operation started before it', () => {
    const journal = new Journal(settings);
    const { mark } = journal;
    journal.deleteFailed('n::a', 'n::');
    journal.clearFailed('m::');
    journal.written('n::a', mark);
    journal.cleared('m::', 0, mark);
    expect([journal.isInvalid('n::a'), journal.isInvalid('m::a')]).toEqual([true, true]);
  });

  it('repeats recent deletes after a lossy failover, including rewritten keys', () => {
    const journal = new Journal(settings);
    journal.deleted(['n::old'], 0);
    journal.deleted(['n::a'], 1500);
    journal.written('n::a', journal.mark);
    journal.requeueRecentDeletes(1500, 'maybe-lossy');
    expect(replay(journal)).toEqual(['n::a']);
  });

  it('skips rewritten keys after a lossless failover', () => {
    const journal = new Journal(settings);
    journal.deleted(['n::a', 'n::b'], 0);
    journal.cleared('m::', 0, 0);
    journal.cleared('o::', 0, 0);
    for (const key of ['n::a', 'm::x']) journal.written(key, journal.mark);
    journal.requeueRecentDeletes(0, 'lossless');
    expect([journal.clears(), replay(journal)]).toEqual([['o::'], ['n::b']]);
  });

  it('repeats the delete of a key that was rewritten and deleted again', () => {
    const journal = new Journal(settings);
    journal.deleted(['n::a'], 0);
    journal.written('n::a', journal.mark);
    journal.deleted(['n::a'], 1);
    journal.requeueRecentDeletes(1, 'lossless');
    expect(replay(journal)).toEqual(['n::a']);
  });

  it.each([
    [1000, ['n::a']],
    [1001, []],
  ])('measures the window back from the last reply, at %s ms', (lastAnswerAt, expected) => {
    const journal = new Journal(settings);
    journal.deleted(['n::a'], 0);
    journal.cleared('m::', 0, 0);
    journal.requeueRecentDeletes(lastAnswerAt, 'maybe-lossy');
    expect(journal.clears().length).toBe(expected.length);
    expect(replay(journal)).toEqual(expected);
  });

  it('repeats a replayed delete at the next failover', () => {
    const journal = new Journal(settings);
    journal.deleteFailed('n::a', 'n::');
    replay(journal, 10);
    journal.requeueRecentDeletes(10, 'maybe-lossy');
    expect(replay(journal)).toEqual(['n::a']);
  });

  it('repeats a clear, and invalidates its namespace until then', () => {
    const journal = new Journal(settings);
    journal.cleared('n::', 0, 0);
    journal.requeueRecentDeletes(0, 'maybe-lossy');
    expect([journal.clears(), journal.isInvalid('n::a'), journal.isInvalid('nn::a')]).toEqual([
      ['n::'],
      true,
      false,
    ]);
    journal.cleared('n::', 1, journal.mark);
    expect(journal.isInvalid('n::a')).toBe(false);
  });

  it('clears the namespace if too many deletes fail', () => {
    const journal = new Journal(settings);
    for (const key of ['a', 'b', 'c', 'd']) journal.deleteFailed(`n::${key}`, 'n::');
    expect([journal.clears(), journal.hasKeys, journal.isInvalid('n::z')]).toEqual([['n::'], false, true]);
  });

  it('drops the oldest key if too many writes fail', () => {
    const journal = new Journal(settings);
    for (const key of ['a', 'b', 'c', 'd']) journal.writeFailed(`n::${key}`);
    expect([journal.isInvalid('n::a'), journal.isInvalid('n::d'), journal.size]).toEqual([false, true, 3]);
  });

  it('remembers at most maxKeys successful deletes', () => {
    const journal = new Journal(settings);
    journal.deleted(['n::a', 'n::b', 'n::c', 'n::d', 'n::e'], 0);
    journal.requeueRecentDeletes(0, 'maybe-lossy');
    expect(replay(journal)).toEqual(['n::c', 'n::d', 'n::e']);
  });

  it('hands out keys in batches, deletes first', () => {
    const journal = new Journal(settings);
    journal.writeFailed('n::w');
    journal.deleteFailed('n::a', 'n::');
    journal.deleteFailed('n::b', 'n::');
    expect([journal.take(2), journal.take(2), journal.take(2)]).toEqual([['n::a', 'n::b'], ['n::w'], []]);
  });
});
