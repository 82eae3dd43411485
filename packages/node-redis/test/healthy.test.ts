import { createResolver, type Resolver } from '@switchmaster/core';
import { expectWarnings } from '@switchmaster/test-support/warnings';
import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import * as redis5 from 'redis5';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { createTestClient, libraries, withoutPause } from './harness.ts';

let cluster: Cluster;
let master: ClusterNode;
let resolver: Resolver;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  master = await cluster.master();
  resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
});
afterAll(async () => {
  await resolver.close();
  await cluster.stop();
});

describe.each(libraries)('%s: without a failover', (_, library) => {
  test.each(['during', 'after'])(
    'a plain client with options copied %s connect() names duplicate()',
    async (when) => {
      const client = createTestClient(library, resolver);
      onTestFinished(() => client.destroy());
      const connected = client.connect();
      if (when === 'after') await connected;
      const copy = library.createClient(client.options as never) as typeof client;
      await expect(copy.on('error', () => {}).connect()).rejects.toThrow('Use client.duplicate()');
      await connected;
      expect(await client.ping()).toBe('PONG');
      expect(client.options.socket).toHaveProperty('port', master.port);
    },
  );

  test('a duplicate with a copy of the socket options reconnects', async () => {
    const client = createTestClient(library, resolver);
    const copy = await client.duplicate({ socket: { ...client.options.socket } }).connect();
    onTestFinished(() => copy.destroy());
    const reconnected = new Promise((resolve) => copy.on('error', () => {}).once('ready', resolve));
    await master.command('CLIENT', 'KILL', 'ID', await copy.clientId());
    await reconnected;
    expect(await copy.ping()).toBe('PONG');
  });

  test('commands are sent without waiting for earlier replies', async () => {
    // Without `repeat`, the pause would count as a silent master after 250 ms.
    const options = { repeat: true, commandOptions: { timeout: 0 } };
    const client = await createTestClient(library, resolver, options).connect();
    onTestFinished(() => client.destroy());
    const id = await client.clientId();
    await master.command('CLIENT', 'PAUSE', 60_000, 'WRITE');
    onTestFinished(async () => void (await master.command('CLIENT', 'UNPAUSE')));
    const value = 'x'.repeat(1000);
    const replies = Promise.all(Array.from({ length: 2000 }, () => client.set('key', value)));
    await eventually(async () => {
      const info = (await master.command('CLIENT', 'LIST', 'ID', id)) as string;
      expect(Number(/ qbuf=(\d+)/.exec(info)?.[1])).toBeGreaterThan(2_000_000);
    });
    await master.command('CLIENT', 'UNPAUSE');
    // Valkey 9.1 runs the rest of a paused client's input only when more arrives.
    await client.ping();
    expect(new Set(await replies)).toEqual(new Set(['OK']));
  });
});

test('without _pause(), a burst that fills the stream is sent completely', async () => {
  expectWarnings(/has no `_pause`/);
  const client = await createTestClient(withoutPause(redis5), resolver).connect();
  onTestFinished(() => client.destroy());
  await client.ping();
  const value = 'x'.repeat(2000);
  let replies = 0;
  const count = (): number => replies++;
  for (let i = 0; i < 2000; i++) client.set('key', value).then(count, () => {});
  await eventually(() => expect(replies).toBe(2000));
});
