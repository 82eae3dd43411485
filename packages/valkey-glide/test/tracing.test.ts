import { startCluster } from '@switchmaster/testing';
import { GlideClient, OpenTelemetry } from '@valkey/valkey-glide';
import { expect, onTestFinished, test, vi } from 'vitest';
import { connect, resolverOf } from './support.ts';

test("with tracing, GLIDE's spans get the master's address, and the client still follows the master", async () => {
  // Tracing cannot be turned off again, and other tests share the process.
  const spies = [
    vi.spyOn(OpenTelemetry, 'isInitialized').mockReturnValue(true),
    vi.spyOn(GlideClient, 'createClient'),
  ] as const;
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()));
  const cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 60_000 });
  onTestFinished(() => cluster.stop());
  const old = await cluster.settled();
  const client = connect(resolverOf(cluster));
  await client.ping();
  expect(spies[1].mock.lastCall?.[0].addresses).toEqual([{ host: old.host, port: old.port }]);
  await cluster.failover();
  const master = await cluster.masterAfter(old);
  await client.set('key', 'value');
  expect(await master.command('GET', 'key')).toBe('value');
});
