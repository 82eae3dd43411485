import { setTimeout as sleep } from 'node:timers/promises';
import { ConsoleLogger, Inject } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import { HealthCheckService, TerminusModule, type HealthIndicatorService } from '@nestjs/terminus';
import type { Resolver } from '@switchmaster/core';
import { eventually, startCluster, startFakeSentinel } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { getResolverToken, SwitchmasterModule } from '../src/index.ts';
import { ioredis } from '../src/ioredis/index.ts';
import { SwitchmasterHealthIndicator, SwitchmasterHealthModule } from '../src/terminus/index.ts';
import { FakeResolver, SwitchmasterTestingModule } from '../src/testing/index.ts';
import { moduleOf, start, type Application } from './applications.ts';

const timeoutMs = 1000;

function indicator({ app }: Application): SwitchmasterHealthIndicator {
  return app.get(SwitchmasterHealthIndicator);
}

/** Returns the status of a health check. */
async function check(application: Application): Promise<string | undefined> {
  const result = await indicator(application).pingCheck('redis', { timeoutMs });
  return result.redis.status;
}

test('reports up, then degraded as sentinels fail, then down without a master', async () => {
  await using cluster = await startCluster();
  const { name, sentinels } = cluster;
  const root = SwitchmasterModule.forRoot({
    name,
    sentinels,
    client: ioredis(),
    pingIntervalMs: 100,
  });
  await using started = await start([root, SwitchmasterHealthModule]);
  const { topology } = started.app.get<Resolver>(getResolverToken());
  await eventually(async () =>
    expect(await indicator(started).pingCheck('redis')).toEqual({
      redis: {
        status: 'up',
        master: `127.0.0.1:${topology.master?.port}`,
        phase: 'following',
        sentinels: '3 of 3',
      },
    }),
  );

  for (const [index] of sentinels.entries()) {
    if (index > 0) await cluster.stopSentinel(index);
  }
  await eventually(async () => expect(await check(started)).toBe('degraded'));
  const health = await started.app
    .get(HealthCheckService)
    .check([() => indicator(started).pingCheck('redis')]);
  expect(health.status).toBe('degraded');

  await cluster.stopSentinel(0);
  await eventually(async () => {
    const { redis } = await indicator(started).pingCheck('redis');
    expect(redis.status).toBe('degraded');
    expect(redis).toHaveProperty('message', expect.stringContaining('may be stale'));
  });

  const master = cluster.node(topology.master ?? '');
  await cluster.freeze(master);
  expect(await check(started)).toBe('down');
  await cluster.kill(master);
  expect(await check(started)).toBe('down');
});

test('reports why there is no master', async () => {
  await using sentinel = await startFakeSentinel();
  const root = SwitchmasterModule.forRoot({
    name: 'mymastr',
    sentinels: [sentinel],
    client: ioredis(),
    startup: 'background',
  });
  await using started = await start([root, SwitchmasterHealthModule]);
  await eventually(async () => {
    const { redis } = await indicator(started).pingCheck('redis', { timeoutMs: 10 });
    expect(redis.status).toBe('down');
    expect(redis).toHaveProperty(
      'message',
      expect.stringContaining("No master named 'mymastr' is monitored"),
    );
  });
});

test('a PING timeout is degraded during a failover, and down after it', async () => {
  const resolver = new FakeResolver();
  resolver.setTopology({
    sentinels: [
      { host: 's', port: 1, state: 'connected', origin: 'configured', master: undefined, configEpoch: 0 },
    ],
  });
  let reply: Promise<unknown> = Promise.resolve('PONG');
  const testing = SwitchmasterTestingModule.forRoot({ resolver, client: { ping: () => reply } });
  await using started = await start([testing, SwitchmasterHealthModule]);
  expect(await check(started)).toBe('up');
  reply = new Promise(() => {});
  resolver.hold();
  expect(await check(started)).toBe('degraded');
  resolver.move();
  expect(await check(started)).toBe('down');
  reply = Promise.resolve('PONG');
  expect(await check(started)).toBe('up');
});

test.each([
  [0, { status: 'up' }],
  [Infinity, { status: 'up' }],
  [2 ** 31, { status: 'up' }],
  [Number.NaN, { status: 'down', message: '`timeoutMs`: expected a duration in milliseconds, got NaN' }],
])('timeoutMs %d is obeyed or refused', async (ms, redis) => {
  // The reply takes longer than the 1 ms that Node.js uses for an invalid delay.
  const testing = SwitchmasterTestingModule.forRoot({ client: { ping: () => sleep(20) } });
  await using started = await start([testing, SwitchmasterHealthModule]);
  expect(await indicator(started).pingCheck('redis', { timeoutMs: ms })).toMatchObject({ redis });
});

test('a connection without a client reports the state of its resolver', async () => {
  await using cluster = await startCluster({ replicas: 0, sentinels: 1 });
  const { name, sentinels } = cluster;
  const root = SwitchmasterModule.forRoot({ name, sentinels, client: false });
  await using started = await start([root, SwitchmasterHealthModule]);
  expect(await check(started)).toBe('up');
  await cluster.kill(await cluster.master());
  await eventually(async () => expect(await check(started)).toBe('down'));
});

test.each([
  [11, undefined, 'up'],
  [11, 'up', 'up'],
  [11, 'down', 'down'],
  [12, undefined, 'degraded'],
  [12, 'up', 'up'],
  [12, 'down', 'down'],
] as const)('on Terminus %i with degradedAs %s, a failover is %s', async (version, degradedAs, status) => {
  const resolver = new FakeResolver();
  await using started = await start([
    SwitchmasterTestingModule.forRoot({ resolver }),
    SwitchmasterHealthModule,
  ]);
  // Terminus 11 has no `degraded()`.
  const terminus11 = { check: () => ({}) } as unknown as HealthIndicatorService;
  const redis =
    version === 12
      ? indicator(started)
      : new SwitchmasterHealthIndicator(terminus11, started.app.get(ModuleRef));
  expect(await redis.pingCheck('redis', { degradedAs })).toMatchObject({ redis: { status: 'up' } });
  resolver.setTopology({ phase: 'provisional' });
  const { redis: result } = await redis.pingCheck('redis', { degradedAs });
  expect(result).toMatchObject({ status, message: 'a failover is in progress' });
  expect(result['degraded']).toBe(status === 'degraded' ? undefined : true);
});

test('an unknown client or connection is down, with a hint', async () => {
  await using started = await start([SwitchmasterTestingModule.forRoot(), SwitchmasterHealthModule]);
  for (const [options, message] of [
    [
      { client: 'typo' },
      "There is no client 'typo'. Import SwitchmasterModule.forFeature({ typo: ioredis() })",
    ],
    [{ connectionName: 'typo' }, "There is no connection 'typo'. Import SwitchmasterModule.forRoot({"],
  ] as const) {
    const { redis } = await indicator(started).pingCheck('redis', options);
    expect(redis).toMatchObject({ status: 'down', message: expect.stringContaining(message) as string });
  }
});

test('the options of TerminusModule.forRoot() apply in any import order', async () => {
  const logged: string[] = [];
  class OwnLogger extends ConsoleLogger {
    override error(message: string): void {
      logged.push(message);
    }
  }
  const terminus = TerminusModule.forRoot({ errorLogStyle: 'pretty', logger: OwnLogger });
  const testing = SwitchmasterTestingModule.forRoot();
  for (const imports of [
    [SwitchmasterHealthModule, terminus],
    [terminus, SwitchmasterHealthModule],
  ]) {
    await using started = await start([testing, moduleOf({ imports, providers: [Checker] })]);
    const { service } = started.app.get(Checker, { strict: false });
    const down = indicator(started).pingCheck('redis', { client: 'typo' });
    await expect(service.check([() => down])).rejects.toThrow('Service Unavailable');
  }
  expect(logged).toEqual([expect.stringContaining('❌ redis'), expect.stringContaining('❌ redis')]);
});

class Checker {
  readonly service: HealthCheckService;
  constructor(service: HealthCheckService) {
    this.service = service;
  }
}
Inject(HealthCheckService)(Checker, undefined, 0);
