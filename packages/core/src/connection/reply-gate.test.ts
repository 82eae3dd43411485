import { expect, onTestFinished, test, vi } from 'vitest';
import { fullPoll } from '../../test/support/full-poll.ts';
import { now } from '../clock.ts';
import { resolverBrand } from '../cross-copy.ts';
import { defaultInternals } from '../resolver/internals.ts';
import { scheduleHold } from '../event-loop/due-holds.ts';
import { expectPromotion, isPromotionExpected } from '../event-loop/event-loop-lag.ts';
import { polledThrough } from '../event-loop/poll-clock.ts';
import type { Resolver } from '../resolver/types.ts';
import { knownThrough, ReplyGate } from './reply-gate.ts';
import { confirmWrite, ResultGate } from './result-gate.ts';

const master = { host: 'master', port: 6379 };

function createResolver() {
  const listeners = new Set<() => void>();
  const fake = {
    safeUntil: Infinity,
    confirmUntil: -Infinity,
    confirmedThrough: -Infinity,
    topology: { master, phase: 'following', configEpoch: 1 },
    listeners,
    on(event: string, listener: () => void) {
      if (event === 'topology') listeners.add(listener);
      return () => listeners.delete(listener);
    },
    [resolverBrand]: {
      ...defaultInternals,
      safeUntil: (): number => fake.safeUntil,
      confirmUntil: (): number => fake.confirmUntil,
      confirmedThrough: (): number => fake.confirmedThrough,
    },
  };
  return fake as typeof fake & Resolver;
}

test('a reply passes if it was read before the earliest promotion, and stays passed', async () => {
  const resolver = createResolver();
  const gate = new ReplyGate(resolver, master, () => {});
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
    expect(new ReplyGate(createResolver(), master, onProgress).passes(knownThrough() + ms)).toBe(passes);
    await fullPoll();
    expect(onProgress).toHaveBeenCalledTimes(retries);
  },
);

test('a poll vouches for the next 50 ms, and for 10 ms during a failover', async () => {
  await fullPoll();
  expectPromotion();
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => clock.mockRestore());
  expect(knownThrough() - polledThrough()).toBeCloseTo(10);
  clock.mockReturnValue(Infinity);
  expect(isPromotionExpected()).toBe(false);
  expect(knownThrough() - polledThrough()).toBeCloseTo(50);
});

test('no further reply passes after the master has been replaced', async () => {
  const gate = new ReplyGate(createResolver(), master, () => {});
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
  expect(new ReplyGate(resolver, master, () => {}).passes(polledThrough())).toBe(false);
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

test.each([
  ['the replicas have it', { confirmedThrough: Infinity }, true],
  ['the failover is aborted', { confirmUntil: -Infinity }, true],
  ['the next master has it', { topology: {}, confirmUntil: -Infinity, confirmedThrough: Infinity }, true],
  [
    'the master has returned after two failovers',
    { topology: { master, configEpoch: 3 }, confirmUntil: -Infinity },
    false,
  ],
  ['the next master may lack it', { topology: {}, confirmUntil: -Infinity }, false],
])('after the first event, confirmWrite() waits until %s', async (_, change, isConfirmed) => {
  const resolver = createResolver();
  resolver.confirmUntil = now() + 60_000;
  const onResult = vi.fn<(isConfirmed: boolean) => void>();
  void confirmWrite(resolver, master).then(onResult);
  await fullPoll();
  await fullPoll();
  expect(onResult).not.toHaveBeenCalled();
  Object.assign(resolver, change);
  await expect.poll(() => onResult.mock.calls).toEqual([[isConfirmed]]);
});

test('after two failovers back to the same master, results are unsafe until the hold has ended', async () => {
  const resolver = createResolver();
  const gate = new ResultGate(resolver, master, () => false);
  const check = (): Promise<boolean> => new Promise((resolve) => gate.check(resolve));
  const update = (phase: string, changes: object): void => {
    Object.assign(resolver, { topology: { master, phase, configEpoch: 3 }, ...changes });
    for (const listener of resolver.listeners) listener();
  };
  Object.assign(resolver, { safeUntil: -Infinity, confirmUntil: Infinity });
  const first = check();
  update('holding', {});
  const second = check();
  update('following', { safeUntil: Infinity, confirmUntil: -Infinity });
  expect([await first, await second, await check()]).toEqual([false, false, true]);
  expect(resolver.listeners.size).toBe(0);
});

test.each([
  ['the offsets', 2, true, true],
  ['too low an offset', 1, true, false],
  ['a lack of permissions', Infinity, true, false],
  ['a command that may have followed the promotion', 2, false, false],
])('after the move, a reply that was never checked, with %s', async (_, ms, wasSentInTime, passes) => {
  const resolver = createResolver();
  const gate = new ReplyGate(resolver, master, () => {});
  await fullPoll();
  const at = polledThrough();
  resolver.confirmUntil = Infinity;
  gate.passes(at);
  gate.close();
  resolver.confirmedThrough = at + ms;
  expect(gate.passes(at + 1, wasSentInTime)).toBe(passes);
});

test('a confirmation that has timed out ends only after the events are read', async () => {
  const resolver = createResolver();
  const gate = new ReplyGate(resolver, master, () => {});
  await fullPoll();
  const at = polledThrough();
  resolver.confirmUntil = Infinity;
  expect(gate.passes(at)).toBe(false);
  resolver.confirmUntil = at;
  expect(gate.passes(at)).toBe(false);
  await fullPoll();
  expect(gate.passes(at)).toBe(true);
});

test('a confirmation that a stall has outlasted also ends only after the events are read', async () => {
  const resolver = createResolver();
  const gate = new ReplyGate(resolver, master, () => {});
  await fullPoll();
  const at = polledThrough();
  resolver.confirmUntil = now();
  expect(gate.passes(at)).toBe(false);
  await fullPoll();
  expect(gate.passes(at)).toBe(true);
});

test('each result is decided once if its check starts a hold', async () => {
  const resolver = createResolver();
  const gate = new ResultGate(resolver, master, () => false);
  const decided: number[] = [];
  const emitTopology = (): void => resolver.listeners.forEach((listener) => listener());
  resolver.safeUntil = -Infinity;
  for (const id of [1, 2]) gate.check(() => decided.push(id));
  await fullPoll();
  await fullPoll();
  resolver.safeUntil = Infinity;
  scheduleHold(emitTopology, now());
  emitTopology();
  expect(decided).toEqual([1, 2]);
});
