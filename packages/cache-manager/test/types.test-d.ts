import type { Resolver } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { createClient as createFollowing, type createClientPool } from '@switchmaster/node-redis';
import { createCache } from 'cache-manager';
import { createCache as createCache6 } from 'cache-manager6';
import type { Redis } from 'ioredis';
import type { Redis as Redis5 } from 'ioredis5';
import type { Redis as Valkey } from 'iovalkey';
import { Keyv, type KeyvStoreAdapter } from 'keyv';
import type { createClient, createSentinel } from 'redis';
import type { createClient as createClient5 } from 'redis5';
import { expectTypeOf, test } from 'vitest';
import { createStore, SwitchmasterStore, type CacheClient } from '../src/index.ts';

declare const resolver: Resolver;

test('cache-manager 6 and 7 accept the result of createStore()', () => {
  const store = createStore({ resolver, namespace: 'app' });
  expectTypeOf(store).toEqualTypeOf<Keyv>();
  createCache({ stores: [store] });
  createCache6({ stores: [store] });
});

test('SwitchmasterStore is a Keyv 5 adapter', () => {
  expectTypeOf<SwitchmasterStore>().toExtend<Omit<KeyvStoreAdapter, 'get' | 'getMany' | 'setMany' | 'on'>>();
  expectTypeOf(new Keyv({ store: new SwitchmasterStore({ resolver }) })).toEqualTypeOf<Keyv>();
});

test('the supported clients are CacheClients', () => {
  expectTypeOf<Redis>().toExtend<CacheClient>();
  expectTypeOf<Redis5>().toExtend<CacheClient>();
  expectTypeOf<Valkey>().toExtend<CacheClient>();
  expectTypeOf<ReturnType<typeof createClient>>().toExtend<CacheClient>();
  expectTypeOf<ReturnType<typeof createClient5>>().toExtend<CacheClient>();
  createStore({ client: createRedis(resolver), resolver });
  createStore({ client: createFollowing(resolver), resolver });
});

test('node-redis pools and sentinel clients are not CacheClients', () => {
  expectTypeOf<ReturnType<typeof createSentinel>>().not.toExtend<CacheClient>();
  expectTypeOf<ReturnType<typeof createClientPool>>().not.toExtend<CacheClient>();
});

test('options are checked', () => {
  expectTypeOf(
    createStore({ resolver: { name: 'mymaster', sentinels: ['s1:26379'] }, memory: true }),
  ).toEqualTypeOf<Keyv>();
  // @ts-expect-error unknown option
  createStore({ resolver, timeout: 1 });
  // @ts-expect-error a URL is not a client
  createStore({ client: 'redis://localhost' });
  // @ts-expect-error unknown event
  new SwitchmasterStore({ resolver }).on('ready', () => {});
});

test('events are typed', () => {
  const store = new SwitchmasterStore({ resolver });
  store.on('state', (state) => expectTypeOf(state).toEqualTypeOf<'closed' | 'open' | 'recovering'>());
  store.on('error', (error) => expectTypeOf(error).toExtend<Error>());
});
