import { expect, test, vi } from 'vitest';
import { clientNames, runCrashes } from '@switchmaster/bench/chaos/crashes';

vi.setConfig({ testTimeout: 180_000 });

test('a crash with 50 writes in flight loses none that a replica confirmed', async () => {
  const setups = clientNames.map((client) => ({ client, durable: { timeoutMs: 10_000 } }));
  const results = await runCrashes(setups, 2);
  expect(results).toHaveLength(4);
  for (const { acked, lost } of results) {
    expect(lost).toBe(0);
    expect(acked).toBeGreaterThan(0);
  }
});
