import { eventually, startCluster } from '@switchmaster/testing';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { Program } from '@switchmaster/test-support/program';
import { Batch, type GlideClient } from '@valkey/valkey-glide';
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

test.each<[string, (client: GlideClient) => Promise<unknown>, outcome: unknown, count: string]>([
  ['a command is resent', (client) => client.incr('n'), 2, '2'],
  ['an atomic batch is not', (client) => client.exec(new Batch(true).incr('n'), true), 'IN_DOUBT', '1'],
  ['a non-atomic batch is not', (client) => client.exec(new Batch(false).incr('n'), true), 'IN_DOUBT', '1'],
])('with `repeat`, after its reply was lost, %s', async (_, call, outcome, count) => {
  await using cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000, proxied: true });
  const master = await cluster.master();
  const link = cluster.proxy(master);
  const client = connect(resolverOf(cluster), { repeat: true, requestTimeout: 60_000 });
  await client.ping();
  await master.command('CLIENT', 'PAUSE', '60000', 'WRITE');
  const result = call(client).catch((error: unknown) => (error as { code?: string }).code ?? error);
  await eventually(async () =>
    expect(await master.command('INFO', 'clients')).toContain('blocked_clients:1'),
  );
  await link.setMode('blackhole');
  await master.command('CLIENT', 'UNPAUSE');
  await eventually(async () => expect(await master.command('GET', 'n')).toBe('1'));
  link.cut();
  await link.setMode('pass');
  expect([await result, await client.get('n')]).toEqual([outcome, count]);
});
