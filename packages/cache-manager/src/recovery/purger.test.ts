import { expect, it, vi } from 'vitest';
import { layouts } from '../layout/layout.ts';
import type { RequestQueue } from '../redis/request-queue.ts';
import { createJournal, type Journal } from '../journal/journal.ts';
import { Purger } from './purger.ts';

const call = { prefix: 'n::', sequence: 1 };

function createPurger(
  journal: Journal,
  request: (command: string[]) => Promise<unknown>,
  onRejected: (error: Error) => void = () => {},
): Purger {
  const queue = { request } as unknown as RequestQueue;
  return new Purger({
    queue,
    journal,
    layout: layouts.keyv('::'),
    prefixes: { ofClient: '', ofStore: '' },
    timeoutMs: 500,
    onRejected,
  });
}

it('a purge reads the journal once, and ends although further writes fail during each round trip', async () => {
  const journal = createJournal({ maxKeys: 10_000, windowMs: 1000 }, () => false);
  for (let id = 0; id < 1200; id++) journal.stale.add(`n::${id}`, call);
  const take = vi.spyOn(journal.stale, 'deletableKeys');
  let requests = 0;
  const request = async (): Promise<number> => {
    await Promise.resolve();
    if (++requests < 100) journal.stale.add(`n::later:${requests}`, call);
    return 0;
  };
  const purger = createPurger(journal, request);
  expect([await purger.purge(), requests, purger.count]).toEqual(['done', 3, 1200]);
  expect(take).toHaveBeenCalledOnce();
  expect(await journal.stale.includes('n::later:1')).toBe(true);
});

it('a recovery with an empty journal fails on a replica, whose values may be stale', async () => {
  const purger = createPurger(
    createJournal({ maxKeys: 10, windowMs: 1000 }, () => false),
    async ([, key]) => {
      throw new Error(
        key ? "READONLY You can't write against a read only replica." : 'ERR wrong number of arguments',
      );
    },
  );
  expect(await purger.purge({ probe: true })).toBe('failed');
});

it('reports a stale key that the user may not delete', async () => {
  const journal = createJournal({ maxKeys: 10, windowMs: 1000 }, () => false);
  journal.stale.add('n::a', call);
  const onRejected = vi.fn<(error: Error) => void>();
  await createPurger(journal, () => Promise.reject(new Error('NOPERM no access')), onRejected).purge();
  expect(onRejected.mock.calls).toMatchObject([[{ code: 'AUTH_REFUSED' }]]);
  expect(journal.stale.size).toBe(0);
});

it('leaves a key alone while it is being written', async () => {
  const journal = createJournal({ maxKeys: 10, windowMs: 1000 }, () => false);
  const request = vi.fn<(command: string[]) => Promise<number>>().mockResolvedValue(0);
  const purger = createPurger(journal, request);
  journal.stale.beginWrite('n::a');
  journal.stale.add('n::a', call);
  await purger.purge({ probe: true });
  journal.stale.endWrite('n::a');
  await purger.purge({ probe: true });
  expect(request.mock.calls.map(([[, key]]) => key)).toEqual(['switchmaster:probe', 'n::a']);
});

it('keeps a key whose purge has failed, and records one that it has deleted for the next failover', async () => {
  const journal = createJournal({ maxKeys: 10, windowMs: 1000 }, () => false);
  const request = vi
    .fn<() => Promise<number>>()
    .mockRejectedValueOnce(new Error('Closed'))
    .mockResolvedValue(1);
  const purger = createPurger(journal, request);
  journal.stale.add('n::a', call);
  expect([await purger.purge(), journal.stale.size]).toEqual(['failed', 1]);
  expect([await purger.purge(), journal.stale.size]).toEqual(['done', 0]);
  expect(journal.recent.after(0).deletes).toEqual([['n::a', call]]);
});
