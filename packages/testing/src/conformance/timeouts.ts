import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../eventually.ts';
import type { Scenario } from './scenario.ts';
import type { ConformanceHarness } from './types.ts';

const timeoutMs = 200;

/** A command's timeout expires while it may still wait in the process. */
export function timeouts(harness: ConformanceHarness): Scenario[] {
  const connect = harness.connectWithTimeouts?.bind(harness);
  if (!connect) return [];
  return [
    {
      title: 'a write that has timed out before it was sent never runs',
      brief: true,
      // The failover must not begin before the timeout.
      cluster: { downAfterMs: 60_000 },
      run: async (t) => {
        const resolver = t.resolver();
        const client = await connect(resolver);
        await t.destroyLater(client).command('PING');
        const old = await t.cluster.master();
        await t.cluster.freeze(old);
        const older = client.command('GET', 'other').catch(() => {});
        await until(() => !resolver.topology.verified);
        const write = client.commandWithTimeout(timeoutMs, 'INCR', 'late').then(
          () => 'acknowledged',
          () => 'rejected',
        );
        await sleep(2 * timeoutMs);
        await t.failOver(old, 0);
        await older;
        assert.equal(await write, 'rejected');
        assert.equal(await client.command('GET', 'late'), null);
      },
    },
  ];
}
