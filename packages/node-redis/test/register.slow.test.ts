import { bundleProgram } from '@switchmaster/test-support/bundle';
import { loopback } from '@switchmaster/test-support/loopbacks';
import { clientsForLevel } from '@switchmaster/test-support/test-level';
import { ChildApp } from '@switchmaster/test-support/child-app';
import { eventually, startCluster, startFakeSentinel, type Cluster } from '@switchmaster/testing';
import * as redis from 'redis';
import * as redis5 from 'redis5';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { register } from '../src/register/index.ts';

const hookFile = await bundleProgram('packages/node-redis/src/register/index.ts');
const ioredisHookFile = await bundleProgram('packages/ioredis/src/register/index.ts');

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 1, sentinels: 1 });
});
afterAll(() => cluster.stop());

/** `packages/ioredis/test/register.slow.test.ts` runs this hook through failovers. */
test.each(clientsForLevel(['redis', 'redis5']))(
  'with the preload hook, createSentinel() of %s behaves as documented',
  async (LIBRARY) => {
    const { name, sentinels } = cluster;
    const options = {
      name,
      sentinelRootNodes: sentinels.map(({ host, port }) => ({ host, port })),
      masterPoolSize: 2,
    };
    const flags = ['--import', hookFile];
    const program = new ChildApp(new URL('programs/features.mjs', import.meta.url), options, flags, {
      LIBRARY,
    });
    const { host, port } = await cluster.master();
    const replica = cluster.nodes.find((node) => node.port !== port);
    expect(await program.nextMessage()).toEqual({
      early: 'OK',
      isSame: true,
      isReady: true,
      set: 'OK',
      get: '1',
      multi: [2, 3],
      command: '3',
      use: ['3'],
      acquire: '3',
      message: 'to Ada',
      scan: ['key'],
      master: { host, port },
      replicas: 0,
      hasSentinel: true,
      hasMasterEvent: true,
      isOpen: false,
      roles: ['slave', 'master'],
      readFrom: [[{ host: replica?.host, port: replica?.port }, 1]],
    });
    expect(await program.end()).toMatch(/^switchmaster: node-redis \S+ follows the master 'mymaster', .*\n$/);
  },
);

test('register() patches a bundled module', async () => {
  expect(() => register(redis5)).toThrow('version 6');
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  register(redis);
  const { host, port } = await startFakeSentinel({ host: loopback }).then(async (sentinel) => {
    await sentinel[Symbol.asyncDispose]();
    return sentinel;
  });
  const options = { name: 'mymaster', sentinelRootNodes: [{ host, port }], maxCommandRediscovers: 1 };
  const sentinel = redis.createSentinel(options);
  const errors: unknown[] = [];
  sentinel.on('error', (error) => errors.push(error));
  await expect(sentinel.connect()).rejects.toThrow(`${host}:${port}`);
  expect(sentinel.isOpen).toBe(false);
  // The error is emitted after the first attempt, and thrown after the last.
  expect(errors).toEqual([expect.objectContaining({ code: 'SENTINELS_UNREACHABLE' })]);

  redis.createSentinel({ ...options, sentinelRootNodes: [{ host, port: 0 }] });
  expect(stderr.mock.calls).toEqual([
    [expect.stringMatching(/node-redis .*follows the master 'mymaster'/)],
    [expect.stringMatching(/keeps its own Sentinel support .*`sentinelRootNodes/)],
  ]);
});

test('an error names the options of createSentinel()', async () => {
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  register(redis);
  await using server = await startFakeSentinel({ password: 'right' });
  const sentinelRootNodes = [{ host: server.host, port: server.port }];
  await expect(redis.createSentinel({ name: 'mymaster', sentinelRootNodes }).connect()).rejects.toThrow(
    'Check `sentinelClientOptions.username` and `sentinelClientOptions.password`',
  );
});

test.each([2, 3] as const)(
  'createMultiDbSentinel() takes its subscriptions along, in RESP%i',
  async (RESP) => {
    vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    register(redis);
    await using other = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
    const databases = [cluster, other].map(({ name, sentinels }, at) => ({
      id: String(at),
      weight: 1 - at / 2,
      options: { name, RESP, sentinelRootNodes: sentinels.map(({ host, port }) => ({ host, port })) },
    }));
    const masters = [await cluster.master(), await other.master()];
    const { client, controller } = redis.createMultiDbSentinel({ databases, healthCheck: { numProbes: 1 } });
    onTestFinished(() => client.destroy());
    await client.connect();
    await controller.setActiveDatabase('1');
    const messages: string[] = [];
    const listener = (message: string): void => void messages.push(message);
    // The first switch finds these still waiting for their connection.
    const subscribed = Promise.all([client.subscribe('news', listener), client.pSubscribe('n*', listener)]);
    for (const id of ['0', '1', '0']) {
      await controller.setActiveDatabase(id);
      await subscribed;
      await eventually(async () => {
        const receivers = await Promise.all(
          masters.map((master) => master.command('PUBLISH', 'news', 'probe')),
        );
        expect(receivers).toEqual(id === '0' ? [2, 0] : [0, 2]);
      });
      messages.length = 0;
      await client.publish('news', id);
      await eventually(() => expect(messages.filter((message) => message !== 'probe')).toEqual([id, id]));
    }
  },
);

const interrupted = new URL('programs/interrupted.mjs', import.meta.url);

test('NODE_DEBUG shows each client and each decision of both hooks, without keys or values', async () => {
  const { host, port } = await cluster.master();
  const options = { name: cluster.name, sentinels: cluster.sentinels, master: { host, port } };
  const flags = ['--import', hookFile, '--import', ioredisHookFile];
  const log = await new ChildApp(interrupted, options, flags, { NODE_DEBUG: 'switchmaster' }).end();
  const lines = log.replaceAll(/ \d+\.\d+\.\d+ /g, ' ').match(/(?<= )(hook|ioredis|node-redis): .*/g);
  expect(lines?.toSorted()).toEqual([
    "hook: adopt a client of ioredis for the master 'mymaster'",
    "hook: adopt a client of ioredis for the master 'mymaster'",
    "hook: adopt a client of node-redis for the master 'mymaster'",
    'hook: leave a client of ioredis alone: it has no `sentinels`',
    'hook: leave all clients of node-redis alone, except those of createSentinel()',
    'ioredis: reject BLPOP: it may have run, and resending is off',
    'ioredis: resend BLPOP: it may have run, and `autoResendUnfulfilledCommands` is on',
    'node-redis: resend BLPOP: it may have run, and `repeat` is on',
  ]);
  expect(log).not.toContain('secret');
});

test.each([
  ['node-redis', hookFile],
  ['ioredis', ioredisHookFile],
])('the hook for %s refuses an older Node.js', async (library, file) => {
  const simulate = `Object.defineProperty(process.versions, 'node', { value: '24.11.0' })`;
  const program = new ChildApp(interrupted, {}, [
    '--import',
    `data:text/javascript,${simulate}`,
    '--import',
    file,
  ]);
  expect(await program.end()).toContain(`Error: @switchmaster/${library} needs Node.js 26 or later`);
});
