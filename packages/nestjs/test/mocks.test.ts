import { Socket } from 'node:net';

import { BullModule } from '@nestjs/bullmq';
import type { DynamicModule } from '@nestjs/common';
import { ClientsModule, type ClientProxy } from '@nestjs/microservices';
import type { Resolver } from '@switchmaster/core';
import { Redis } from 'ioredis';
import { firstValueFrom } from 'rxjs';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { getRedisToken, getResolverToken, SwitchmasterModule } from '../src/index.ts';
import { ioredis } from '../src/ioredis/index.ts';
import { sentinelTransport } from '../src/microservices/index.ts';
import { guardMock } from '../src/testing/guard-mock.ts';
import { replaceRedis, SwitchmasterTestingModule } from '../src/testing/index.ts';
import { start, type Application } from './applications.ts';

const hint = 'Use replaceRedis(builder, { master })';
const mock = (): object => ({ incr: async () => 42 });

// Connections to the default ports are blocked, so that a regression cannot reach a real server.
beforeEach(() => {
  const blocked: unknown[] = [];
  const original = Reflect.get(Socket.prototype, 'connect');
  const connect = vi.spyOn(Socket.prototype, 'connect').mockImplementation(function (this: Socket, ...args) {
    const target: unknown = (args as unknown[]).flat()[0];
    const port = Number((target as { port?: unknown }).port ?? target);
    if (![6379, 6380, 6381, 26_379].includes(port)) return original.apply(this, args);
    blocked.push(port);
    return this.destroy(new Error('blocked by the test'));
  });
  return () => {
    connect.mockRestore();
    if (blocked.length > 0) throw new Error(`The test tried to connect to the ports ${blocked.join(', ')}.`);
  };
});

describe.each<[string, (module: DynamicModule) => Promise<Application>]>([
  [
    'replaceRedis()',
    (module) =>
      start([SwitchmasterModule.forRoot({ sentinels: ['sentinel.invalid'], client: ioredis() }), module], {
        override: (builder) => replaceRedis(builder, { client: mock }),
      }),
  ],
  [
    'SwitchmasterTestingModule',
    (module) => start([SwitchmasterTestingModule.forRoot({ client: mock() }), module]),
  ],
])('with %s', (_, startWith) => {
  test('BullMQ fails at startup with a hint', async () => {
    const bull = BullModule.forRootAsync({
      inject: [getRedisToken()],
      useFactory: (connection: Redis) => ({ connection }),
    });
    const queue = BullModule.registerQueue({ name: 'letters' });
    await expect(
      startWith({ module: class Queues extends Object {}, imports: [bull, queue] }),
    ).rejects.toThrow(hint);
  });

  test('a microservice request fails with a hint, and the application closes', async () => {
    const useFactory = (resolver: Resolver): object => sentinelTransport(resolver);
    await using started = await startWith(
      ClientsModule.registerAsync([{ name: 'ADDER', inject: [getResolverToken()], useFactory }]),
    );
    const adder = started.app.get<ClientProxy>('ADDER', { strict: false });
    await expect(firstValueFrom(adder.send('add', [1, 2]))).rejects.toThrow(hint);
  });
});

test.each([
  ['a mock', mock()],
  ['a frozen mock', Object.freeze(mock())],
])('ioredis rejects %s that is passed as its options', (_, client) => {
  expect(() => new Redis(guardMock(client))).toThrow(hint);
});

test('a mock keeps its identity, class and own methods, and can be extended later', () => {
  class Mock {
    connect = (): string => 'own';
  }
  const client = new Mock();
  expect(guardMock(guardMock(client))).toBe(client);
  expect([client instanceof Mock, Object.keys(client), client.connect()]).toEqual([true, ['connect'], 'own']);
  expect(Object.assign(client, { duplicate: () => 'copy' }).duplicate()).toBe('copy');
});
