import { beforeAll, expect, test } from 'vitest';
import { untilClockIsQuiet } from '../../test/quiet-clock.ts';
import { now } from '../clock.ts';
import {
  advancePollClock,
  fullPoll,
  keepPollClockRecent,
  notePollAfter,
  polledThrough,
  refreshPollClock,
} from './poll-clock.ts';

const advance = (): Promise<void> => new Promise((resolve) => advancePollClock(resolve));

beforeAll(untilClockIsQuiet);

test('one check phase proves no poll, and two do', async () => {
  await fullPoll();
  const start = now();
  await advance();
  expect(polledThrough()).toBeLessThan(start);
  await advance();
  expect(polledThrough()).toBeGreaterThan(start);
});

test('two requests in one iteration advance the clock once', async () => {
  await fullPoll();
  const start = now();
  await Promise.all([advance(), advance()]);
  expect(polledThrough()).toBeLessThan(start);
});

test('a poll that is known to have begun counts from the next check phase, and an earlier one changes nothing', async () => {
  await fullPoll();
  const start = now();
  notePollAfter({ at: start, idleMs: 0 });
  notePollAfter({ at: start - 1000, idleMs: 0 });
  expect(polledThrough()).toBeLessThan(start);
  await advance();
  expect(polledThrough()).toBe(start);
});

test('fullPoll() covers everything up to its call', async () => {
  const start = now();
  await fullPoll();
  expect(polledThrough()).toBeGreaterThanOrEqual(start);
});

test('an old clock is advanced in the background', async () => {
  await fullPoll();
  const before = polledThrough();
  keepPollClockRecent(before + 11);
  await new Promise(setImmediate);
  expect(polledThrough()).toBeGreaterThan(before);
});

test('the clock advances by itself while it is refreshed', async () => {
  const start = now();
  refreshPollClock(5);
  await expect.poll(polledThrough).toBeGreaterThan(start);
});
