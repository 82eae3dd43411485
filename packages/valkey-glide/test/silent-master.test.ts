import { eventually, startCluster } from '@switchmaster/testing';
import { Batch, TimeoutError } from '@valkey/valkey-glide';
import { expect, onTestFinished, test } from 'vitest';
import { createGlideClient } from '../src/index.ts';

test('a write that times out behind a call without `requestTimeout` does not run on the next master', async () => {
  await using cluster = await startCluster({ downAfterMs: 3000 });
  const client = createGlideClient({ name: cluster.name, sentinels: cluster.sentinels });
  onTestFinished(() => client.close());
  await eventually(() => client.ping());
  const old = await cluster.master();
  await cluster.freeze(old);
  client.exec(new Batch(false).get('key'), true, { timeout: 60_000 }).catch(() => {});
  // The master is silent once this has timed out.
  await expect(client.get('key')).rejects.toThrow(TimeoutError);
  await expect(client.incr('counter')).rejects.toThrow(TimeoutError);
  await cluster.masterAfter(old);
  expect(await eventually(() => client.get('counter'))).toBeNull();
});
