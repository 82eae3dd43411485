import { expect, test, vi } from 'vitest';
import { runChaos } from '../src/chaos/run.ts';

vi.setConfig({ testTimeout: 180_000 });

test('two episodes on a real cluster violate no invariant', async () => {
  const options = { seed: 3, seconds: 180, episodes: 2, first: 0, clusters: 1, rate: 200 };
  const reported: number[] = [];
  const summary = await runChaos(options, ({ number }) => reported.push(number));
  expect(summary).toMatchObject({ seed: 3, episodes: 2, violations: [] });
  expect(reported).toEqual([0, 1]);
  for (const client of ['ioredis', 'ioredis-promotion', 'node-redis', 'cache-manager']) {
    expect(summary.clients[client]).toMatchObject({ lostWithoutCrash: 0, hung: 0 });
    expect(summary.clients[client]?.acknowledged).toBeGreaterThan(100);
  }
});
