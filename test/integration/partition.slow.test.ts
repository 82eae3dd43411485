import { hasLoopbacks } from '@switchmaster/test-support/loopbacks';
import { isFullRun } from '@switchmaster/test-support/test-level';
import { retryOnStall } from '@switchmaster/testing';
import { expect, test, vi } from 'vitest';
import { clientSpec } from '@switchmaster/bench/clients/index';
import { runScenario } from '@switchmaster/bench/scenario/run';
import { scenarioNamed } from '@switchmaster/bench/scenario/scenarios';

vi.setConfig({ testTimeout: 300_000 });

const names = ['switchmaster-ioredis6', 'switchmaster-ioredis6-minority', 'switchmaster-ioredis6-durable'];

// Not in the default run: core's tests cover partitions, and `durable.slow.test.ts` covers replica confirmation.
test.runIf(isFullRun && hasLoopbacks)(
  'a client partitioned with the old master loses its writes, unless it holds them or waits for a replica',
  () =>
    retryOnStall(async () => {
      const clients = names.map(clientSpec);
      const { results, writers } = await runScenario({
        scenario: scenarioNamed('minority'),
        clients,
        mode: 'moderate',
      });
      const [unprotected, held, durable] = [...(results?.values() ?? [])];
      // A soft assertion fails the test even if a retry passes. Only the timing assertions may be retried.
      expect.soft(durable).toMatchObject({ lost: 0, hung: 0 });
      expect(unprotected).toMatchObject({ failed: 0, hung: 0 });
      expect(unprotected?.lost).toBeGreaterThan(held?.lost ?? Infinity);
      expect(held).toMatchObject({ failed: 0, hung: 0 });
      const hold = writers[1]?.events.find((event) => event.kind === 'held' && event.reason === 'minority');
      // Writes in flight when the hold began are acknowledged one round trip later.
      expect(held?.acks.findLast(({ lost }) => lost)?.at).toBeLessThan((hold?.at ?? 0) + 250);
      expect(durable?.failed).toBeGreaterThan(0);
    }),
);
