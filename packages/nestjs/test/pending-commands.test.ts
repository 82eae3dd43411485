import type { EventEmitter } from 'node:events';
import { setImmediate as nextIteration } from 'node:timers/promises';
import type { Resolver } from '@switchmaster/core';
import { startCluster, until, type Cluster } from '@switchmaster/testing';
import { Redis as Valkey } from 'iovalkey';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { getRedisToken, getResolverToken, SwitchmasterModule, type ClientDriver } from '../src/index.ts';
import { ioredis } from '../src/ioredis/index.ts';
import { nodeRedis, nodeRedisPool } from '../src/node-redis/index.ts';
import { start, type Application } from './applications.ts';
import { libraries } from './libraries.ts';

interface Client {
  incr(key: string): Promise<number>;
}

/** Longer than the test timeout. */
const neverMs = 600_000;
const enableAutoPipelining = true;

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
});
afterAll(() => cluster.stop());

async function open(client: ClientDriver, shutdownTimeoutMs: number): Promise<[Application['app'], Client]> {
  const { name, sentinels } = cluster;
  const options = { name, sentinels, client, shutdownTimeoutMs, startupTimeoutMs: neverMs };
  const { app } = await start([SwitchmasterModule.forRoot(options)]);
  return [app, app.get<Client>(getRedisToken())];
}

/** Returns a function that ends the pause. */
async function pauseWrites(): Promise<() => Promise<void>> {
  const master = await cluster.master();
  const resume = async (): Promise<void> => void (await master.command('CLIENT', 'UNPAUSE'));
  await master.command('CLIENT', 'PAUSE', neverMs, 'WRITE');
  onTestFinished(resume);
  return resume;
}

/** Issues ten writes, in separate event-loop iterations. */
async function issueWrites(client: Client): Promise<Promise<string>[]> {
  const writes: Promise<string>[] = [];
  while (writes.length < 10) {
    writes.push(
      client.incr('count').then(
        () => 'stored',
        () => 'rejected',
      ),
    );
    await nextIteration();
  }
  return writes;
}

describe.each<[string, ClientDriver]>([
  ['automatic pipelines of ioredis', ioredis({ enableAutoPipelining })],
  ['automatic pipelines of iovalkey', ioredis({ client: Valkey, enableAutoPipelining })],
  [
    'automatic pipelines without PING',
    ioredis({ enableAutoPipelining, autoPipeliningIgnoredCommands: ['ping'] }),
  ],
  ['a full queue of node-redis', nodeRedis({ commandsQueueMaxLength: 10 })],
  ['a busy node-redis pool', nodeRedisPool({}, { maximum: 10 })],
])('with %s, shutdown', (_, driver) => {
  test('waits for the writes that were issued before it', async () => {
    const [app, client] = await open(driver, neverMs);
    const resume = await pauseWrites();
    const writes = await issueWrites(client);
    await Promise.all([app.close(), resume()]);
    expect(await Promise.all(writes)).toEqual(Array(10).fill('stored'));
  });

  test('rejects them after shutdownTimeoutMs', async () => {
    const [app, client] = await open(driver, 50);
    await pauseWrites();
    const writes = await issueWrites(client);
    await app.close();
    expect(await Promise.all(writes)).toEqual(Array(10).fill('rejected'));
  });
});

test.each(libraries)(
  'after a connection reset, shutdown waits for the queued writes of $name',
  async (library) => {
    const [app, client] = await open(library.driver(), neverMs);
    const master = await cluster.master();
    const lost = Promise.withResolvers<void>();
    (client as Client & EventEmitter).once('reconnecting', () => lost.resolve());
    const reset = master.command('CLIENT', 'KILL', 'TYPE', 'normal');
    await lost.promise;
    const [count] = await Promise.all([client.incr(library.name), app.close(), reset]);
    expect(count).toBe(1);
  },
);

test.each(libraries)(
  'shutdown waits for the queued writes of $name while the master restarts',
  async (library) => {
    const [app, client] = await open(library.driver(), neverMs);
    const resolver = app.get<Resolver>(getResolverToken());
    const master = await cluster.master();
    const lost = Promise.withResolvers<void>();
    (client as Client & EventEmitter).once('reconnecting', () => lost.resolve());
    await Promise.all([cluster.kill(master), lost.promise]);
    await until(() => !resolver.topology.verified);
    const [count] = await Promise.all([client.incr(library.name), app.close(), cluster.restart(master)]);
    expect(count).toBe(1);
  },
);
