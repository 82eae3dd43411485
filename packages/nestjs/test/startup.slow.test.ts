import { LazyModuleLoader, NestFactory } from '@nestjs/core';
import { createResolver, type Resolver } from '@switchmaster/core';
import { closedPort } from '@switchmaster/test-support/closed-port';
import {
  eventually,
  expectNoLeaks,
  snapshotHandles,
  startCluster,
  startFakeSentinel,
  type Cluster,
} from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  getRedisToken,
  getResolverToken,
  SwitchmasterModule,
  type SwitchmasterModuleOptions,
} from '../src/index.ts';
import { ioredis } from '../src/ioredis/index.ts';
import { nodeRedis } from '../src/node-redis/index.ts';
import { inert, moduleOf, start } from './applications.ts';

let cluster: Cluster;

beforeAll(async () => {
  cluster = await startCluster();
});
afterAll(() => cluster?.stop());

/** Nothing listens there. */
const nowhere = [{ host: '127.0.0.1', port: closedPort }];

type Overrides = Partial<SwitchmasterModuleOptions>;

function root(more: Overrides): ReturnType<typeof SwitchmasterModule.forRoot> {
  return SwitchmasterModule.forRoot({
    name: cluster.name,
    sentinels: cluster.sentinels,
    client: ioredis(),
    startupTimeoutMs: 300,
    ...more,
  });
}

/** Like `@nestjs/observe`, injects a Proxy in place of the resolver. */
function startInstrumented(imports: Parameters<typeof start>[0]): Promise<unknown> {
  const instrument = { instanceDecorator: wrapResolver };
  return NestFactory.createApplicationContext(moduleOf({ imports }), {
    instrument,
    logger: false,
    abortOnError: false,
  });
}

function wrapResolver(instance: unknown): unknown {
  if (!(instance instanceof Object && 'follow' in instance)) return instance;
  return new Proxy(instance, {
    get(_, key): unknown {
      const member: unknown = Reflect.get(instance, key);
      return typeof member === 'function' ? member.bind(instance) : member;
    },
  });
}

describe('with Redis available', () => {
  test.each(['wait', 'require'] as const)('%s: the client is ready after startup', async (startup) => {
    await using started = await start([root({ startup, startupTimeoutMs: 20_000 })]);
    expect(started.app.get<Redis>(getRedisToken()).status).toBe('ready');
  });

  test('background: the client connects after startup', async () => {
    await using sentinel = await startFakeSentinel({ name: cluster.name, master: await cluster.master() });
    sentinel.hang();
    await using started = await start([root({ sentinels: [sentinel], startup: 'background' })]);
    const redis = started.app.get<Redis>(getRedisToken());
    expect(redis.status).toBe('connecting');
    sentinel.resume();
    expect(await redis.ping()).toBe('PONG');
  });

  test('does not wait for a lazyConnect client', async () => {
    await using started = await start([root({ client: ioredis({ lazyConnect: true }) })]);
    const redis = started.app.get<Redis>(getRedisToken());
    expect(redis.status).toBe('wait');
    expect(await redis.ping()).toBe('PONG');
  });
});

describe('with client: false, the startupTimeoutMs of a forFeature() client', () => {
  // Longer than the test timeout, so a second wait would fail the test.
  const startupTimeoutMs = 600_000;
  const overrides = { client: false, startup: 'require', startupTimeoutMs } as const;

  function skipTimeout(): void {
    const now = performance.now.bind(performance);
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + startupTimeoutMs);
    onTestFinished(() => clock.mockRestore());
  }

  test.each([
    ['by default', start],
    ['with instrumentation', startInstrumented],
  ])('includes the wait for the master %s', async (_, startApp) => {
    await using sentinel = await startFakeSentinel({ name: 'another' });
    const feature = SwitchmasterModule.forFeature({ jobs: inert({ connect: () => new Promise(() => {}) }) });
    const starting = startApp([root({ ...overrides, name: 'late', sentinels: [sentinel] }), feature]);
    await eventually(() => sentinel.received.some(({ text }) => text.endsWith('late')));
    const master = await cluster.master();
    skipTimeout();
    sentinel.monitor('late', { master });
    sentinel.publish('+monitor', `master late ${master.host} ${master.port} quorum 1`);
    await expect(starting).rejects.toThrow(/did not connect .* `startupTimeoutMs` \(600000\)/);
  });

  test('excludes the wait for the options', async () => {
    const useFactory = async (): Promise<SwitchmasterModuleOptions> => {
      await cluster.master();
      skipTimeout();
      return { name: cluster.name, sentinels: cluster.sentinels, ...overrides };
    };
    const feature = SwitchmasterModule.forFeature({ jobs: ioredis() });
    await using started = await start([SwitchmasterModule.forRootAsync({ useFactory }), feature]);
    expect(started.app.get<Redis>(getRedisToken({ client: 'jobs' })).status).toBe('ready');
  });

  test('excludes the wait for a factory that overrides the resolver', async () => {
    await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
    const factory = async (): Promise<Resolver> => {
      await cluster.master();
      skipTimeout();
      return resolver;
    };
    const feature = SwitchmasterModule.forFeature({ jobs: ioredis() });
    await using started = await start([root(overrides), feature], {
      override: (builder) => builder.overrideProvider(getResolverToken()).useFactory({ factory }),
    });
    expect(started.app.get<Redis>(getRedisToken({ client: 'jobs' })).status).toBe('ready');
  });

  test('starts again in a lazy module', async () => {
    await using started = await start([root(overrides)]);
    skipTimeout();
    const feature = SwitchmasterModule.forFeature({ jobs: ioredis() });
    const lazy = await started.app.get(LazyModuleLoader).load(() => feature);
    expect(lazy.get<Redis>(getRedisToken({ client: 'jobs' })).status).toBe('ready');
  });
});

describe('unreachable sentinels', () => {
  test('are logged as an error before a master is known, and as a warning afterwards', async () => {
    await using sentinel = await startFakeSentinel({ name: cluster.name, master: await cluster.master() });
    sentinel.hang();
    await using started = await start([
      root({ sentinels: [sentinel], startup: 'background', client: inert() }),
    ]);
    const resolver = started.app.get<Resolver>(getResolverToken());
    const reports = (): string[] => started.lines.filter((line) => line.includes('sentinels are reachable'));
    await eventually(() => resolver.topology.minority);
    await eventually(() =>
      expect(started.lines.join('\n')).toMatch(new RegExp(`^error .*:${sentinel.port}`, 'm')),
    );
    sentinel.resume();
    await resolver.master();
    expect(reports()).toEqual([]);

    sentinel.hang();
    await eventually(() => resolver.topology.minority);
    sentinel.resume();
    await eventually(() => !resolver.topology.minority);
    expect(reports()).toEqual([
      'warn mymaster: only 0 of 1 sentinels are reachable, so the known master may be outdated',
      'log mymaster: 1 of 1 sentinels are reachable again',
    ]);
  });
});

describe('without Redis', () => {
  const cases: [title: string, given: () => Overrides, code: string][] = [
    ['no sentinel', () => ({ sentinels: nowhere }), 'SENTINELS_UNREACHABLE'],
    [
      'a client that is never ready',
      () => ({ client: inert({ connect: () => new Promise(() => {}) }) }),
      'TIMED_OUT',
    ],
    [
      'a client that fails',
      () => ({
        client: inert({
          connect: async () => {
            throw new Error('no TLS');
          },
        }),
        startupTimeoutMs: 20_000,
      }),
      'MASTER_UNREACHABLE',
    ],
  ];

  test.each(cases)('background, %s: starts at once', async (_, overrides) => {
    // Longer than the test timeout, so waiting would fail the test.
    const startupTimeoutMs = 600_000;
    await using started = await start([root({ ...overrides(), startup: 'background', startupTimeoutMs })]);
    expect(started.lines).not.toContainEqual(expect.stringMatching(/^warn Starting without Redis: /));
  });

  test.each(cases)('wait, %s: logs the cause and starts', async (_, overrides) => {
    await using started = await start([root(overrides())]);
    expect(started.lines).toContainEqual(expect.stringMatching(/^warn Starting without Redis: /));
  });

  test('wait: logs a cause once for all clients', async () => {
    const connection = root({ sentinels: nowhere, startupTimeoutMs: 1000 });
    await using started = await start([connection, SwitchmasterModule.forFeature({ cache: ioredis() })]);
    expect(started.lines.filter((line) => line.includes('Starting without Redis'))).toHaveLength(1);
  });

  test.each(cases)('require, %s: fails the startup and leaks no handles', async (_, overrides, code) => {
    const before = snapshotHandles();
    const other = SwitchmasterModule.forRoot({
      name: cluster.name,
      sentinels: cluster.sentinels,
      client: ioredis(),
      connectionName: 'other',
    });
    const error = await start([other, root({ ...overrides(), startup: 'require' })]).catch(
      (reason: unknown) => reason,
    );
    expect(error).toHaveProperty('code', code);
    expect(error).toHaveProperty(
      'message',
      expect.stringContaining("connection 'default', `startup: 'require'`"),
    );
    await expectNoLeaks(before);
  });

  test('waits for a name that the sentinels do not know yet', async () => {
    await using sentinel = await startFakeSentinel({ name: 'another' });
    const overrides = { name: 'late', sentinels: [sentinel], startupTimeoutMs: 60_000 };
    const starting = start([root(overrides)]);
    await eventually(() =>
      expect(sentinel.received.map(({ text }) => text)).toContainEqual(expect.stringMatching(/late$/)),
    );
    const master = await cluster.master();
    sentinel.monitor('late', { master });
    sentinel.publish('+monitor', `master late ${master.host} ${master.port} quorum 1`);
    await using started = await starting;
    expect(started.app.get<Redis>(getRedisToken()).status).toBe('ready');
  });

  test('connects to a sentinel that starts later', async () => {
    await using late = await startCluster({ sentinels: 1, replicas: 0 });
    await late.stopSentinel(0);
    await using started = await start([root({ name: late.name, sentinels: late.sentinels })]);
    const redis = started.app.get<Redis>(getRedisToken());
    const reply = redis.ping();
    await late.startSentinel(0);
    expect(await reply).toBe('PONG');
    await eventually(() => expect(redis.status).toBe('ready'));
  });
});

describe('configuration errors fail the startup, with the cause first', () => {
  let secured: Cluster;
  beforeAll(async () => {
    secured = await startCluster({
      replicas: 0,
      sentinels: 1,
      nodePassword: 'node-secret',
      sentinelPassword: 'sentinel-secret',
    });
  });
  afterAll(() => secured?.stop());

  const node = { password: 'node-secret' };
  const sentinel = { password: 'sentinel-secret' };
  const wrong = { password: 'wrong' };
  const cases: [title: string, overrides: Overrides, message: RegExp][] = [
    [
      'name',
      { name: 'mymastr', startupTimeoutMs: 300 },
      /^No master named 'mymastr' .* Check that `name`.*conf\. `startupTimeoutMs` \(300\) expired\. \(Switch/,
    ],
    ['the sentinel password', { sentinel: wrong }, /^sentinel .* WRONGPASS.* check .*`sentinel.password`/i],
    ['the node password', { node: wrong }, /^node .* WRONGPASS.* check .*`node.password`/i],
    [
      "ioredis' own password",
      { client: ioredis(wrong) },
      /^The master rejected the ioredis client: WRONGPASS/,
    ],
    [
      "node-redis' own password",
      { client: nodeRedis(wrong) },
      /^The master rejected the node-redis client: WRONGPASS/,
    ],
  ];
  test.each(cases)('%s', async (_, overrides, message) => {
    const { name, sentinels } = secured;
    // Longer than the test timeout, so waiting on a rejected password would fail the test.
    const all = { name, sentinels, node, sentinel, startupTimeoutMs: 600_000, ...overrides };
    const error = await start([root(all)]).catch((reason: unknown) => reason);
    expect(error).toHaveProperty('message', expect.stringMatching(message));
  });
});
