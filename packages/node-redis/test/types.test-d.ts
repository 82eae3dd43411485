import { createResolver, type Resolver } from '@switchmaster/core';
import type { FailoverOptions } from '@switchmaster/core/internal';
import * as client from '@redis/client';
import * as redis from 'redis';
import { expectTypeOf, test } from 'vitest';
import { createClient, createClientPool, createSentinel } from '../src/index.ts';
import {
  createClient as createPlainClient,
  createClientPool as createPlainPool,
  type createSentinel as createPlainSentinel,
} from '../src/client.ts';

declare const resolver: Resolver;

const script = redis.defineScript({
  NUMBER_OF_KEYS: 1,
  SCRIPT: 'return 1',
  parseCommand: (parser, key: string, by: number) => {
    parser.pushKey(key);
    parser.push(String(by));
  },
  transformReply: undefined as unknown as () => number,
});

const mine = {
  NUMBER_OF_KEYS: 0,
  IS_READ_ONLY: true,
  parseCommand: (parser: redis.CommandParser) => parser.push('MINE.COUNT'),
  transformReply: undefined as unknown as () => number,
} as const;

test('createClient() returns what redis returns for the same options', () => {
  expectTypeOf(createClient(resolver)).toExtend<redis.RedisClientType>();
  expectTypeOf(createClient(resolver).get('key')).toEqualTypeOf(redis.createClient().get('key'));
  expectTypeOf(createClient(resolver).hGetAll('key')).toEqualTypeOf(redis.createClient().hGetAll('key'));
  expectTypeOf(createClient(resolver).duplicate()).toExtend<redis.RedisClientType>();
});

test('modules, functions, scripts and the RESP version keep their types', () => {
  const options = { modules: { mine: { count: mine } }, scripts: { add: script }, RESP: 2 } as const;
  const ours = createClient(resolver, options);
  const theirs = redis.createClient(options);
  expectTypeOf(ours.add).toEqualTypeOf(theirs.add);
  expectTypeOf(ours.mine.count).toEqualTypeOf(theirs.mine.count);
  expectTypeOf(ours.json.get).toEqualTypeOf(theirs.json.get);
  expectTypeOf(ours.hGetAll('key')).toEqualTypeOf(theirs.hGetAll('key'));
  expectTypeOf(ours.zScore('key', 'member')).toEqualTypeOf(theirs.zScore('key', 'member'));
  expectTypeOf(ours.multi().add('key', 1).exec()).toEqualTypeOf(theirs.multi().add('key', 1).exec());
  const functions = { functions: { library: { count: mine } } } as const;
  expectTypeOf(createClient(resolver, functions).library.count).toEqualTypeOf(
    redis.createClient(functions).library.count,
  );
  // @ts-expect-error no such script
  void ours.subtract;
});

test('views keep their types', () => {
  const buffers = createClient(resolver).withTypeMapping({ [redis.RESP_TYPES.BLOB_STRING]: Buffer });
  expectTypeOf(buffers.get('key')).resolves.toEqualTypeOf<Buffer | null>();
});

test('createClientPool() returns the pool type of the installed node-redis', () => {
  const ours = createClientPool(resolver, { scripts: { add: script } }, { maximum: 5 });
  const theirs = redis.createClientPool({ scripts: { add: script } }, { maximum: 5 });
  expectTypeOf(ours.add).toEqualTypeOf(theirs.add);
  expectTypeOf(ours.get('key')).toEqualTypeOf(theirs.get('key'));
});

test('the entry /client has the types of @redis/client', () => {
  expectTypeOf(createPlainClient(resolver)).toEqualTypeOf(client.createClient());
  expectTypeOf(createPlainClient(resolver, { RESP: 2 })).toEqualTypeOf(client.createClient({ RESP: 2 }));
  expectTypeOf(createPlainPool(resolver).get('key')).toEqualTypeOf(client.createClientPool().get('key'));
  // @ts-expect-error only the package `redis` has this module
  void createPlainClient(resolver).json;
});

test('accepts resolver options instead of a resolver', () => {
  createClient({ name: 'mymaster', sentinels: ['s1:26379'] }, { database: 1, role: 'replica' });
  expectTypeOf(createResolver).returns.toExtend<Parameters<typeof createClient>[0]>();
});

test('rejects options that set an address', () => {
  // @ts-expect-error the resolver supplies the address
  createClient(resolver, { url: 'redis://localhost' });
  // @ts-expect-error the resolver supplies the host
  createClient(resolver, { socket: { host: 'localhost' } });
  // @ts-expect-error TLS is an option of the resolver
  createClient(resolver, { socket: { tls: true } });
  // @ts-expect-error the role is called 'replica'
  createClient(resolver, { role: 'slave' });
  expectTypeOf(createClient).parameter(1).not.toBeAny();
  createClient(resolver, { socket: { connectTimeout: 1000, reconnectStrategy: (retries) => retries * 10 } });
});

test('createSentinel() has the methods of a sentinel object and of a client', async () => {
  const sentinel = await createSentinel({ name: 'mymaster', sentinelRootNodes: [], durable: {} }).connect();
  expectTypeOf(sentinel).toExtend<redis.RedisClientType>();
  expectTypeOf(sentinel.use((lease) => lease.get('key'))).toEqualTypeOf(redis.createClient().get('key'));
  expectTypeOf(sentinel.sendCommand<string>(true, ['GET', 'key'])).resolves.toBeString();
  expectTypeOf(sentinel.sendCommand<string>(['GET', 'key'])).resolves.toBeString();
  expectTypeOf(await sentinel.acquire()).toHaveProperty('release');
});

test('createSentinel() takes the failover options', () => {
  type Options = Parameters<typeof createSentinel | typeof createPlainSentinel>[0];
  expectTypeOf<Pick<Options, keyof FailoverOptions>>().toEqualTypeOf<{
    readonly switchOn?: FailoverOptions['switchOn'] | (string & {});
    readonly hold?: FailoverOptions['hold'] | true;
    readonly onMinority?: FailoverOptions['onMinority'] | (string & {});
    readonly discoveryTimeoutMs?: number | undefined;
    readonly connectTimeoutMs?: number | string | null | undefined;
    readonly commandTimeoutMs?: number | string | null | undefined;
  }>();
});

test('createSentinel() takes them from a variable without `as const`', () => {
  const options = {
    name: 'mymaster',
    sentinelRootNodes: [],
    switchOn: 'announcement',
    hold: false,
    onMinority: 'hold',
  };
  expectTypeOf(createSentinel(options)).toHaveProperty('acquire');
});
