import { expect, test, vi } from 'vitest';
import { now } from '../clock.ts';
import { safeUntilBrand } from '../cross-copy.ts';
import { scheduleHold } from '../event-loop/due-holds.ts';
import { expectPromotion } from '../event-loop/event-loop-lag.ts';
import { fullPoll, polledThrough } from '../event-loop/poll-clock.ts';
import type { Resolver } from '../resolver/types.ts';
import { confirmWrite, knownThrough, ReplyGate } from './reply-gate.ts';

const master = { host: 'master', port: 6379 };

function createResolver() {
  const listeners = new Set<() => void>();
  const fake = {
    safeUntil: Infinity,
    topology: { master, phase: 'following' },
    listeners,
    on(event: string, listener: () => void) {
      if (event === 'topology') listeners.add(listener);
      return () => listeners.delete(listener);
    },
    [safeUntilBrand]: (): number => fake.safeUntil,
  };
  return fake as typeof fake & Resolver;
}

test('a reply passes if it was read before the earliest promotion, and stays passed', async () => {
  const resolver = createResolver();
  const gate = new ReplyGate(resolver, () => {});
  await fullPoll();
  const at = polledThrough();
  resolver.safeUntil = at;
  expect([gate.passes(at), gate.passes(at + 1)]).toEqual([true, false]);
  resolver.safeUntil = -Infinity;
  expect([gate.passes(at + 1), gate.passes(at)]).toEqual([false, true]);
});

test.each([
  [0, true, 0],
  [1, false, 1],
])(
  'a reply that was read %i ms after the time that a poll vouches for passes: %s',
  async (ms, passes, retries) => {
    const onProgress = vi.fn<() => void>();
    await fullPoll();
    expect(new ReplyGate(createResolver(), onProgress).passes(knownThrough() + ms)).toBe(passes);
    await fullPoll();
    expect(onProgress).toHaveBeenCalledTimes(retries);
  },
);

test('no further reply passes after the master has been replaced', async () => {
  const gate = new ReplyGate(createResolver(), () => {});
  await fullPoll();
  const at = polledThrough();
  gate.passes(at);
  gate.close();
  expect([gate.passes(at), gate.passes(at + 1)]).toEqual([true, false]);
});

test('a hold that is due begins before a reply is checked', async () => {
  const resolver = createResolver();
  await fullPoll();
  scheduleHold(() => (resolver.safeUntil = -Infinity), now());
  expect(new ReplyGate(resolver, () => {}).passes(polledThrough())).toBe(false);
});

test('a poll vouches for 10 ms during a failover', () => {
  expectPromotion();
  expect(knownThrough() - polledThrough()).toBeCloseTo(10);
});

test.each([
  [{ master, phase: 'following' }, true],
  [{ master: { host: 'other', port: 6379 }, phase: 'following' }, false],
  [{ master, phase: 'closed' }, false],
])('confirmWrite() waits for the end of a hold: %j', async (topology, isConfirmed) => {
  const resolver = createResolver();
  resolver.safeUntil = -Infinity;
  const confirmed = confirmWrite(resolver, master);
  await expect.poll(() => resolver.listeners.size).toBe(1);
  Object.assign(resolver, { topology, safeUntil: Infinity });
  for (const listener of resolver.listeners) listener();
  expect([await confirmed, resolver.listeners.size]).toEqual([isConfirmed, 0]);
});
