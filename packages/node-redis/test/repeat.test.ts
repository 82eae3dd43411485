import { eventually, startCluster, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import type { Library } from '../src/library.ts';
import { follow, libraries } from './harness.ts';

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 0 });
});
afterAll(() => cluster.stop());

/** Loses the connection of a client while its `INCR` is under way. Resolves with what the client is told of it. */
async function interrupted(library: Library, options: object): Promise<unknown> {
  const { name, sentinels } = cluster;
  const client = follow(library, { name, sentinels }, options);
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
  const isBack = new Promise((resolve) => client.once('ready', () => resolve(true)));
  await master.command('CLIENT', 'KILL', 'ID', id);
  await isBack;
  await master.command('CLIENT', 'UNPAUSE');
  return await visits;
}

it.each(libraries)('%s gives a command again with `repeat: true`, and only then', async (_, library) => {
  expect(await interrupted(library, { repeat: true })).toBe(1);
  const message: unknown = expect.stringContaining(
    'whether commands that were sent and not answered were run',
  );
  expect(await interrupted(library, {})).toMatchObject({ message });
});
