import type { Resolver } from '@switchmaster/core';
import { expect, onTestFinished, test, vi } from 'vitest';
import { untilMaster } from './shutdown.ts';

const promotable = { sentinels: [{ state: 'connected' }], replicas: [{ healthy: true, priority: 100 }] };

/** How long the wait takes if no master appears. Each timeout advances the clock and expires at once. */
async function waitedMs(topologyAt: (ms: number) => object, awaitsFailover = true): Promise<number> {
  let ms = 0;
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(performance, 'now').mockImplementation(() => ms);
  vi.spyOn(AbortSignal, 'timeout').mockImplementation((timeoutMs) => {
    ms += timeoutMs;
    return AbortSignal.abort();
  });
  const resolver = {
    master: async () => (ms > 60_000 ? {} : await Promise.reject(new Error('No master'))),
    get topology() {
      return { ...promotable, ...topologyAt(ms) };
    },
  } as unknown as Resolver;
  await expect(untilMaster(resolver, 2000, awaitsFailover)).rejects.toThrow('No master');
  return ms;
}

test.each<[object, number]>([
  [{}, 15_000],
  [{ replicas: [], phase: 'holding' }, 15_000],
  [{ replicas: [], candidate: {} }, 15_000],
  [{ replicas: [] }, 2000],
  [{ replicas: [{ healthy: false, priority: 100 }] }, 2000],
  [{ replicas: [{ healthy: true, priority: 0 }] }, 2000],
  [{ promotableReplicas: 0 }, 2000],
  [{ sentinels: [] }, 2000],
  [{ sentinels: [{ state: 'lost' }] }, 2000],
  [{ minority: true, phase: 'holding' }, 2000],
])('with %j, shutdown waits %i ms for a master', async (topology, expected) => {
  expect(await waitedMs(() => topology)).toBe(expected);
});

test('the wait ends when the sentinels become unreachable', async () => {
  expect(await waitedMs((ms) => ({ minority: ms >= 5000 }))).toBe(5000);
});

test('an explicit timeout is not extended', async () => {
  expect(await waitedMs(() => ({}), false)).toBe(2000);
});

test('only a timeout is retried', async () => {
  const master = vi.fn<() => Promise<never>>().mockRejectedValueOnce(new Error('Closed'));
  const resolver = { master, topology: promotable } as unknown as Resolver;
  await expect(untilMaster(resolver, 2000, true)).rejects.toThrow('Closed');
});
