import { expect, it, vi } from 'vitest';
import { layouts } from '../layout/layout.ts';
import type { RequestQueue } from '../redis/request-queue.ts';
import { Journal } from './journal.ts';
import { Replayer } from './replayer.ts';

function createReplayer(
  journal: Journal,
  request: (command: string[]) => Promise<unknown>,
  onRejected: (error: Error) => void = () => {},
): Replayer {
  const queue = { request } as unknown as RequestQueue;
  return new Replayer({
    queue,
    journal,
    layout: layouts.keyv('::'),
    prefixes: { ofClient: '', ofStore: '' },
    timeoutMs: 500,
    onRejected,
  });
}

it('a replay reads the journal once, and ends although further writes fail during each round trip', async () => {
  const journal = new Journal({ maxKeys: 10_000, windowMs: 1000 });
  for (let id = 0; id < 1200; id++) journal.invalidate(`n::${id}`, 'n::', journal.mark);
  const take = vi.spyOn(journal, 'take');
  let requests = 0;
  const request = async (): Promise<number> => {
    await Promise.resolve();
    if (++requests < 100) journal.invalidate(`n::later:${requests}`, 'n::', journal.mark);
    return 0;
  };
  const replayer = createReplayer(journal, request);
  expect([await replayer.replay(), requests, replayer.count]).toEqual(['done', 3, 1200]);
  expect(take).toHaveBeenCalledOnce();
  expect(await journal.isInvalid('n::later:1')).toBe(true);
});

it('a recovery with an empty journal fails on a replica, whose values may be stale', async () => {
  const replayer = createReplayer(new Journal({ maxKeys: 10, windowMs: 1000 }), async ([, key]) => {
    throw new Error(
      key ? "READONLY You can't write against a read only replica." : 'ERR wrong number of arguments',
    );
  });
  expect(await replayer.replay({ probe: true })).toBe('failed');
});

it('reports a stale key that the user may not delete', async () => {
  const journal = new Journal({ maxKeys: 10, windowMs: 1000 });
  journal.invalidate('n::a', 'n::', journal.mark);
  const onRejected = vi.fn<(error: Error) => void>();
  await createReplayer(journal, () => Promise.reject(new Error('NOPERM no access')), onRejected).replay();
  expect(onRejected.mock.calls).toMatchObject([[{ code: 'AUTH_REFUSED' }]]);
});

it.each([
  ['before', 1, 'switchmaster:probe'],
  ['after', 3, 'n::a'],
])('if a pending write started %s the failed delete (at %i), a recovery deletes %s', async (_, mark, key) => {
  const journal = new Journal({ maxKeys: 10, windowMs: 1000 });
  journal.deleted(['n::a'], 0, journal.mark);
  journal.beginWrites([{ name: 'n::a' }], mark);
  journal.invalidate('n::a', 'n::', 2);
  journal.requeueRecentDeletes(0, 0);
  const request = vi.fn<(command: string[]) => Promise<number>>().mockResolvedValue(0);
  await createReplayer(journal, request).replay({ probe: true });
  expect(request.mock.calls.map(([command]) => command)).toEqual([['UNLINK', key]]);
});
