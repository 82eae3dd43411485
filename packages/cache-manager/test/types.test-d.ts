import type { Resolver } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { createClient as createFollowing, type createClientPool } from '@switchmaster/node-redis';
import { createCache } from 'cache-manager';
import type { Redis } from 'ioredis';
import type { Redis as Redis5 } from 'ioredis5';
import type { Redis as Valkey } from 'iovalkey';
import { Keyv } from 'keyv';
import { Keyv as Keyv5, type KeyvStoreAdapter } from 'keyv5';
import type { createClient, createSentinel } from 'redis';
import type { createClient as createClient5 } from 'redis5';
import { expectTypeOf, test } from 'vitest';
import { createStore, SwitchmasterStore, type CacheClient } from '../src/index.ts';

declare const resolver: Resolver;

test('cache-manager accepts the result of createStore()', () => {
  const store = createStore({ resolver, namespace: 'app' });
  expectTypeOf(store).toExtend<Keyv>();
  expectTypeOf(store.store).toExtend<SwitchmasterStore>();
  store.store.on('state', (state) => expectTypeOf(state).toEqualTypeOf<'closed' | 'open' | 'recovering'>());
  createCache({ stores: [store] });
});

test('SwitchmasterStore is an adapter for Keyv 5 and 6', () => {
  expectTypeOf<SwitchmasterStore>().toExtend<Omit<KeyvStoreAdapter, 'get' | 'getMany' | 'setMany' | 'on'>>();
  expectTypeOf(new Keyv5({ store: new SwitchmasterStore({ resolver }) })).toEqualTypeOf<Keyv5>();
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
  ).toExtend<Keyv>();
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
