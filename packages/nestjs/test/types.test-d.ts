import type { DynamicModule } from '@nestjs/common';
import type { Redis } from 'ioredis';
import { Redis as Valkey } from 'iovalkey';
import type { RedisClientPoolType, RedisClientType } from 'redis';
import { expectTypeOf, test } from 'vitest';
import { SwitchmasterModule, type ClientDriver } from '../src/index.ts';
import { ioredis } from '../src/ioredis/index.ts';
import { nodeRedis, nodeRedisPool } from '../src/node-redis/index.ts';

const sentinels = ['s1'];

test('drivers carry the type of their client', () => {
  expectTypeOf(ioredis()).toEqualTypeOf<ClientDriver<Redis>>();
  expectTypeOf(ioredis({ client: Valkey })).toEqualTypeOf<ClientDriver<Valkey>>();
  expectTypeOf(nodeRedis()).toEqualTypeOf<ClientDriver<RedisClientType>>();
  expectTypeOf(nodeRedisPool()).toEqualTypeOf<ClientDriver<RedisClientPoolType>>();
});

test('options are checked', () => {
  const options = { name: 'n', sentinels, client: ioredis({ keyPrefix: 'a' }) };
  expectTypeOf(SwitchmasterModule.forRoot({ ...options, isGlobal: false })).toEqualTypeOf<DynamicModule>();
  SwitchmasterModule.forRootAsync({
    connectionName: 'c',
    useFactory: async () => ({ sentinels, client: false }),
  });
  SwitchmasterModule.forFeature({ pool: nodeRedisPool() });
  // @ts-expect-error -- `client` is required
  SwitchmasterModule.forRoot({ name: 'n', sentinels });
  // @ts-expect-error -- the resolver selects the server
  ioredis({ host: 's1' });
  // @ts-expect-error -- the resolver selects the server
  nodeRedis({ url: 'redis://s1' });
  // @ts-expect-error -- no such startup
  SwitchmasterModule.forRoot({ name: 'n', sentinels, client: ioredis(), startup: 'maybe' });
});

test('dynamic credentials are resolver options', () => {
  const token = (): Promise<string> => Promise.resolve('token');
  const module = SwitchmasterModule.forRoot({
    ...{ name: 'n', sentinels, client: ioredis() },
    sentinel: { credentials: () => ({ password: 'secret' }) },
    node: { credentials: async () => ({ username: 'app', password: await token() }) },
  });
  expectTypeOf(module).toEqualTypeOf<DynamicModule>();
  SwitchmasterModule.forRoot({
    ...{ name: 'n', sentinels, client: ioredis() },
    // @ts-expect-error -- a function belongs in `credentials`
    node: { password: token },
  });
});
