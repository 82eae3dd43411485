import { eventually, startCluster, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import type { Library } from '../src/library.ts';
import { createTestClient, libraries } from './harness.ts';

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 0 });
});
afterAll(() => cluster.stop());

/** Kills a client's connection while its `INCR` is in flight. Resolves with the reply or the error. */
async function interrupted(library: Library, options: object): Promise<unknown> {
  const { name, sentinels } = cluster;
  const client = createTestClient(library, { name, sentinels }, options);
  client.on('error', () => {});
  onTestFinished(() => client.destroy());
  await client.connect();
  const id = await client.clientId();
  const master = await cluster.master();
  await master.command('SET', 'visits', 0);
  await master.command('CLIENT', 'PAUSE', 60_000, 'WRITE');
  const visits = client.incr('visits').catch((error: unknown) => error);
  await eventually(async () =>
    expect(await master.command('CLIENT', 'LIST', 'ID', id)).toContain('cmd=incr'),
  );
  const reconnected = new Promise((resolve) => client.once('ready', () => resolve(true)));
  await master.command('CLIENT', 'KILL', 'ID', id);
  await reconnected;
  await master.command('CLIENT', 'UNPAUSE');
  return await visits;
}

it.each(libraries)('%s resends an in-flight command only with `repeat: true`', async (_, library) => {
  expect(await interrupted(library, { repeat: true })).toBe(1);
  expect(await interrupted(library, {})).toMatchObject({ code: 'IN_DOUBT' });
});
