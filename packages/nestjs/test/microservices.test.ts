import { Controller, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import {
  ClientProxyFactory,
  MessagePattern,
  Payload,
  type ClientProxy,
  type MicroserviceOptions,
} from '@nestjs/microservices';
import { createResolver } from '@switchmaster/core';
import {
  eventually,
  expectNoLeaks,
  snapshotHandles,
  startCluster,
  startFakeSentinel,
  type Cluster,
  type ClusterNode,
} from '@switchmaster/testing';
import { firstValueFrom, timeout } from 'rxjs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { sentinelTransport } from '../src/microservices/index.ts';
import 'reflect-metadata';

const before = snapshotHandles();
/** Each test leaves the deployment whole. */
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

async function run({ name, sentinels }: Cluster): Promise<Running> {
  const resolver = createResolver({ name, sentinels });
  const server = await NestFactory.createMicroservice<MicroserviceOptions>(DoublerModule, {
    ...sentinelTransport(resolver),
    logger: false,
  });
  await server.listen();
  const proxy = ClientProxyFactory.create(sentinelTransport(resolver));
  const close = async (): Promise<void> => {
    await Promise.allSettled([proxy.close(), server.close()]);
    await resolver.close();
  };
  return { proxy, close, [Symbol.asyncDispose]: close };
}

function double(proxy: ClientProxy, number: number, timeoutMs = 20_000): Promise<number> {
  return firstValueFrom(proxy.send<number>('double', number).pipe(timeout(timeoutMs)));
}

const faults: [what: string, bring: (master: ClusterNode) => Promise<void>][] = [
  ['a planned failover', () => cluster.failover()],
  ['a killed master', (master) => cluster.kill(master)],
  ['a frozen master', (master) => cluster.freeze(master)],
];

test.each(faults)('requests are answered again after %s', async (_, inject) => {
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

test('the channel of replies is kept, for to leave it late would be to leave it under another request', async () => {
  await cluster.settled();
  await using running = await run(cluster);
  const master = await cluster.master();
  await master.command('CONFIG', 'RESETSTAT');
  for (const number of [1, 2, 3]) expect(await double(running.proxy, number)).toBe(2 * number);
  expect(await master.command('PUBSUB', 'NUMSUB', 'double.reply')).toEqual(['double.reply', 1]);
  // By now, all commands before the last SUBSCRIBE have been carried out.
  expect(await master.command('INFO', 'commandstats')).not.toContain('cmdstat_unsubscribe');
});

test('a name that no sentinel knows is what requests and listen() fail with', async () => {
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

test.each(['freeze', 'kill'] as const)(
  'after a %s of every server, requests fail in time, and closing ends',
  async (fault) => {
    await using small = await startCluster({ replicas: 0, sentinels: 1 });
    const running = await run(small);
    expect(await double(running.proxy, 1)).toBe(2);
    await Promise.all([...small.nodes, ...small.sentinelHandles].map((server) => small[fault](server)));
    await expect(double(running.proxy, 2, 500)).rejects.toThrow(/Timeout|Connection/);
    running.proxy.emit('news', 1).subscribe({ error: () => {} });
    await running.close();
  },
);
