import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { useFakeClock, useRealClock } from '../../test/fake-clock.ts';
import { clock } from '../clock.ts';
import type { RequestQueue } from '../redis/request-queue.ts';
import { createJournal } from '../journal/journal.ts';
import { LossDetector } from './loss-detector.ts';

beforeEach(useFakeClock);
afterEach(useRealClock);

const windowMs = 1000;
const call = { prefix: '', sequence: 1 };
const oldMaster = (offset: number): string => `role:master\nmaster_replid:old\nmaster_repl_offset:${offset}`;
const promotedAt = (offset: number): string =>
  `role:master\nmaster_replid:new\nmaster_replid2:old\nsecond_repl_offset:${offset + 1}`;

/** Deletes `a` before the offset 100, and `b` before 200. */
async function deleteTwoKeys() {
  const journal = createJournal({ maxKeys: 10, windowMs }, () => false);
  const queue = { generation: 0, request: vi.fn<() => Promise<string>>() };
  const options = {
    journal,
    windowMs,
    timeoutMs: 500,
    isAvailable: () => true,
    isWritable: vi.fn<() => boolean>(() => true),
  };
  const detector = new LossDetector({ ...options, queue: queue as unknown as RequestQueue });
  for (const [key, offset] of Object.entries({ a: 100, b: 200 })) {
    queue.request.mockResolvedValue(oldMaster(offset));
    journal.recent.deleted(key, call, clock.now());
    await vi.advanceTimersByTimeAsync(100);
  }
  const repeatedOn = async (info: string): Promise<string[]> => {
    queue.request.mockResolvedValue(info);
    expect(await detector.check()).toBe(true);
    return journal.stale.deletableKeys().map(([key]) => key);
  };
  return { ...options, queue, detector, repeatedOn };
}

test.each([
  ['has both deletes', promotedAt(200), []],
  ['lacks the second delete', promotedAt(199), ['b']],
  ['lacks both deletes', promotedAt(99), ['a', 'b']],
  ['reports no position', 'PONG', ['a', 'b']],
])('the new master %s', async (_, info, repeated) => {
  const { detector, repeatedOn } = await deleteTwoKeys();
  detector.masterMayHaveChanged('disconnect');
  expect(await repeatedOn(info)).toEqual(repeated);
});

test.each([
  [['client'], ['b']],
  [['resolver', 'lossless', 'client'], []],
  [['resolver', 'lossless', 'client', 'client'], ['b']],
  [['resolver', 'lossless', 'disconnect'], ['b']],
  [['resolver', 'lossless', 'resolver'], ['b']],
  [['disconnect', 'resolver', 'lossless', 'client'], ['b']],
  [['lossless', 'disconnect'], ['b']],
] as const)('after the reports %j, the deletes of %j are repeated', async (reports, repeated) => {
  const { detector, repeatedOn } = await deleteTwoKeys();
  for (const report of reports) {
    if (report === 'lossless') detector.moveWasLossless();
    else detector.masterMayHaveChanged(report);
  }
  expect(await repeatedOn(promotedAt(100))).toEqual(repeated);
});

test.each<[string, (queue: { generation: number }) => Promise<string>]>([
  ['a server that is loading', () => Promise.reject(new Error('LOADING Redis is loading the dataset'))],
  ['a replica', async () => 'role:slave\nmaster_replid:old'],
  [
    'a master that the client has left',
    async (queue) => {
      queue.generation++;
      return oldMaster(200);
    },
  ],
])('the replies of %s prove no delete, even after `windowMs`', async (_, reply) => {
  const { detector, queue, repeatedOn } = await deleteTwoKeys();
  queue.request.mockImplementation(() => reply(queue));
  await vi.advanceTimersByTimeAsync(2 * windowMs);
  detector.masterMayHaveChanged('disconnect');
  expect(await detector.check()).toBe(false);
  expect(await repeatedOn(promotedAt(100))).toEqual(['b']);
});

test('a poll without a position proves no delete', async () => {
  const { detector, journal, queue, repeatedOn } = await deleteTwoKeys();
  queue.request.mockRejectedValue(new Error('ERR refused'));
  journal.recent.deleted('c', call, clock.now());
  await vi.advanceTimersByTimeAsync(100);
  detector.masterMayHaveChanged('disconnect');
  expect(await repeatedOn(promotedAt(200))).toEqual(['c']);
});

test('the time without a writable master does not count towards `windowMs`', async () => {
  const { detector, isWritable, repeatedOn } = await deleteTwoKeys();
  isWritable.mockReturnValue(false);
  await vi.advanceTimersByTimeAsync(2 * windowMs);
  detector.masterMayHaveChanged('resolver');
  expect(await repeatedOn(promotedAt(100))).toEqual(['b']);
});

test('a position does not prove a delete that succeeded after it was requested', async () => {
  const { detector, journal, queue, repeatedOn } = await deleteTwoKeys();
  queue.request.mockImplementationOnce(async () => {
    journal.recent.deleted('c', call, clock.now());
    return oldMaster(200);
  });
  await vi.advanceTimersByTimeAsync(100);
  detector.masterMayHaveChanged('disconnect');
  expect(await repeatedOn(promotedAt(200))).toEqual(['c']);
});
