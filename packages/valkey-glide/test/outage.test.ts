import { eventually, startCluster } from '@switchmaster/testing';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { Program } from '@switchmaster/test-support/program';
import { expect, test } from 'vitest';
import { connect, resolverOf } from './support.ts';

const closingProgram = await bundleProgram('packages/valkey-glide/test/programs/close.ts');

test('with `durable`, a blocking command that has timed out takes no item later', async () => {
  await using cluster = await startCluster({ replicas: 2, sentinels: 1, downAfterMs: 3000 });
  const master = await cluster.settled();
  const client = connect(resolverOf(cluster), { durable: { replicas: 2, timeoutMs: 10_000 } });
  await client.rpush('jobs', ['a', 'b', 'c']);
  await cluster.freeze(master);
  for (let call = 0; call < 2; call++) await client.blpop(['jobs'], 0.1).catch(() => {});
  await cluster.masterAfter(master);
  await eventually(() => client.ping());
  expect(await client.llen('jobs')).toBe(3);
});

test('the process exits although clients are closed while they connect or block', async () => {
  await using cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  const sentinels = cluster.sentinels.map(({ host, port }) => `${host}:${port}`);
  expect(await new Program(closingProgram, sentinels).end()).toBe(0);
});
