import { setTimeout as sleep } from 'node:timers/promises';
import { Controller, Logger, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import {
  ClientProxyFactory,
  MessagePattern,
  Payload,
  type ClientProxy,
  type MicroserviceOptions,
} from '@nestjs/microservices';
import { createResolver, type ConnectOptions } from '@switchmaster/core';
import {
  eventually,
  expectNoLeaks,
  snapshotHandles,
  startCluster,
  startFakeSentinel,
  type Cluster,
  type ClusterNode,
} from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { firstValueFrom, timeout } from 'rxjs';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { sentinelTransport, type SentinelTransportOptions } from '../src/microservices/index.ts';
import 'reflect-metadata';

const before = snapshotHandles();
/** Every test restores the deployment. */
let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster();
});
afterAll(async () => {
  await cluster.stop();
  await expectNoLeaks(before);
});

@Controller()
class Doubler {
  @MessagePattern('double')
  double(@Payload() number: number): number {
    return 2 * number;
  }
}

@Module({ controllers: [Doubler] })
class DoublerModule extends Object {}

interface Running extends AsyncDisposable {
  readonly proxy: ClientProxy;
  close(): Promise<void>;
}

async function run({ name, sentinels }: Cluster, options: SentinelTransportOptions = {}): Promise<Running> {
  const resolver = createResolver({ name, sentinels });
  const server = await NestFactory.createMicroservice<MicroserviceOptions>(DoublerModule, {
    ...sentinelTransport(resolver, options),
    logger: false,
  });
  await server.listen();
  const proxy = ClientProxyFactory.create(sentinelTransport(resolver, options));
  const close = async (): Promise<void> => {
    await Promise.allSettled([proxy.close(), server.close()]);
    await resolver.close();
  };
  return { proxy, close, [Symbol.asyncDispose]: close };
}

function double(proxy: ClientProxy, number: number, timeoutMs = 20_000): Promise<number> {
  return firstValueFrom(proxy.send<number>('double', number).pipe(timeout(timeoutMs)));
}

const faults: [title: string, bring: (master: ClusterNode) => Promise<void>][] = [
  ['a planned failover', () => cluster.failover()],
  ['a killed master', (master) => cluster.kill(master)],
  ['a frozen master', (master) => cluster.freeze(master)],
];

test.each(faults)('requests succeed again after %s', async (_, inject) => {
  await cluster.settled();
  await using running = await run(cluster);
  expect(await double(running.proxy, 1)).toBe(2);
  const old = await cluster.master();
  await inject(old);
  await cluster.masterAfter(old);
  await eventually(async () => expect(await double(running.proxy, 2, 500)).toBe(4));
  // Resolves when the connections of both sides have settled, so that no message is missed.
  const replies = await Promise.all(
    Array.from({ length: 100 }, (__, number) => double(running.proxy, number)),
  );
  expect(replies[99]).toBe(198);
  if (old.state !== 'running') await cluster.restart(old);
});

test('a planned failover fails no request, even if the other side moves later', async () => {
  await cluster.settled();
  const { name, sentinels } = cluster;
  await using resolver = createResolver({ name, sentinels });
  // Like another process, the server learns of the new master a little later.
  const slower = new Proxy(resolver, {
    get(target, key): unknown {
      if (key !== 'connect') {
        const value: unknown = Reflect.get(target, key);
        return typeof value === 'function' ? value.bind(target) : value;
      }
      return async (options: ConnectOptions) => {
        await sleep(100);
        return await target.connect(options);
      };
    },
  });
  const server = await NestFactory.createMicroservice<MicroserviceOptions>(DoublerModule, {
    ...sentinelTransport(slower),
    logger: false,
  });
  await server.listen();
  const proxy = ClientProxyFactory.create(sentinelTransport(resolver));
  const results: Promise<unknown>[] = [];
  try {
    expect(await double(proxy, 1)).toBe(2);
    const timer = setInterval(() => {
      // A busy process makes it likely that the hold begins between a message's check and its write.
      for (const end = performance.now() + 3; performance.now() < end;);
      results.push(double(proxy, 21, 10_000).catch(String));
    }, 1);
    onTestFinished(() => clearInterval(timer));
    const old = await cluster.master();
    await cluster.failover();
    await cluster.masterAfter(old);
    const count = results.length;
    await eventually(() => results.length > count + 200);
    clearInterval(timer);
    expect((await Promise.all(results)).filter((result) => result !== 42)).toEqual([]);
  } finally {
    await Promise.allSettled([proxy.close(), server.close()]);
  }
});

test('stays subscribed to the reply channel between requests', async () => {
  await cluster.settled();
  await using running = await run(cluster);
  const master = await cluster.master();
  await master.command('CONFIG', 'RESETSTAT');
  for (const number of [1, 2, 3]) expect(await double(running.proxy, number)).toBe(2 * number);
  expect(await master.command('PUBSUB', 'NUMSUB', 'double.reply')).toEqual(['double.reply', 1]);
  // Any UNSUBSCRIBE would have run before the last SUBSCRIBE.
  expect(await master.command('INFO', 'commandstats')).not.toContain('cmdstat_unsubscribe');
});

test('forgets a request that is answered or canceled', async () => {
  await cluster.settled();
  await using running = await run(cluster);
  const callbacks = Reflect.get(running.proxy, 'routingMap') as ReadonlyMap<string, unknown>;
  expect(await double(running.proxy, 1)).toBe(2);
  expect(callbacks.size).toBe(0);

  const request = running.proxy.send('unanswered', 1).subscribe();
  await eventually(() => expect(callbacks.size).toBe(1));
  request.unsubscribe();
  expect(callbacks.size).toBe(0);
});

test('keeps at most 1,000 idle reply channels, and subscribes again to one that it has left', async () => {
  const master = await cluster.settled();
  await using running = await run(cluster);
  const channels = (): Promise<unknown> => master.command('PUBSUB', 'CHANNELS', '*.reply');
  expect(await double(running.proxy, 1)).toBe(2);
  // The channel of an object pattern is named by Nest's `normalizePattern()`.
  const patterns = Array.from({ length: 1100 }, (_, id) => (id % 2 === 0 ? `device.${id}` : { device: id }));
  const requests = patterns.map((pattern) => running.proxy.send(pattern, 1).subscribe());
  await eventually(async () => expect(await channels()).toHaveLength(1101));
  for (const request of requests) request.unsubscribe();
  expect(await double(running.proxy, 2)).toBe(4);
  await eventually(async () => expect(await channels()).toHaveLength(1000));
});

test('logs the reconnect attempts of an outage once per kind', async () => {
  await using small = await startCluster({ replicas: 0, sentinels: 1 });
  await using running = await run(small, { retryDelay: 1, connectTimeout: 200 });
  expect(await double(running.proxy, 1)).toBe(2);
  const lines: unknown[] = [];
  const record = (line: unknown): void => void lines.push(line);
  Logger.overrideLogger({ log: record, warn: record, error: record });
  onTestFinished(() => void Logger.overrideLogger(false));
  let attempts = 0;
  for (const client of running.proxy.unwrap<Redis[]>()) client.on('reconnecting', () => attempts++);
  await small.kill(await small.master());
  await eventually(() => attempts >= 24);
  // Nest alone logs about 100 lines by now. The client and the server each log one reconnect and a few kinds of error.
  expect(lines.length).toSatisfy((count: number) => count >= 2 && count <= 8);
  expect(running.proxy.unwrap<Redis[]>()[0]?.listenerCount('error')).toBeLessThan(5);
});

test('requests and listen() report an unknown master name', async () => {
  await using sentinel = await startFakeSentinel();
  const transport = sentinelTransport({ name: 'mymastr', sentinels: [sentinel] });
  const server = await NestFactory.createMicroservice<MicroserviceOptions>(DoublerModule, {
    ...transport,
    logger: false,
  });
  const proxy = ClientProxyFactory.create(transport);
  const message = "No master named 'mymastr' is monitored";
  await expect(server.listen()).rejects.toThrow(message);
  await expect(double(proxy, 1)).rejects.toThrow(message);
  // Nest is reconnecting now.
  await expect(double(proxy, 2)).rejects.toThrow(message);
  await Promise.all([proxy.close(), server.close()]);
});

test.each([
  ['publisher', 0],
  ['subscriber', 1],
])('a request reports the cause if only the %s is reconnecting', async (_, index) => {
  await cluster.settled();
  await using running = await run(cluster);
  expect(await double(running.proxy, 1)).toBe(2);
  const client = running.proxy.unwrap<Redis[]>()[index];
  const cause = new Error('The connection failed.');
  client?.emit('error', cause);
  client?.emit('reconnecting');
  await expect(double(running.proxy, 2)).rejects.toBe(cause);
});

test.each(['freeze', 'kill'] as const)(
  'after a %s of every server, requests time out and close() resolves',
  async (fault) => {
    await using small = await startCluster({ replicas: 0, sentinels: 1 });
    const running = await run(small);
    expect(await double(running.proxy, 1)).toBe(2);
    await Promise.all([...small.nodes, ...small.sentinelHandles].map((server) => small[fault](server)));
    await expect(double(running.proxy, 2, 500)).rejects.toThrow(/Timeout|Connection/);
    running.proxy.emit('event', 1).subscribe({ error: () => {} });
    await running.close();
  },
);
