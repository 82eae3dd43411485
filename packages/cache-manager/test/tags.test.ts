import { CacheTags as CacheTags4 } from '@cacheable/utils';
import { SwitchmasterError } from '@switchmaster/core';
import { until } from '@switchmaster/testing';
import { CacheTags } from 'cacheable-utils3';
import { Redis } from 'ioredis';
import { Keyv, type KeyvValue } from 'keyv';
import { describe, expect, it, vi } from 'vitest';
import { createStore, SwitchmasterStore, type StoreOptions } from '../src/index.ts';
import { random } from '../src/random.ts';
import { isKeyv6, secondCopies } from './keyvs.ts';
import { autoDisconnect, SingleMaster } from './single-master.ts';

const master = new SingleMaster();

const counter = '--cacheable--tags--:default:tag:product';

async function versionIn(store: Keyv): Promise<number> {
  return (await store.get<number>(counter)) ?? NaN;
}

/** For tests that need exact versions. */
function fixStep(step: number): Disposable {
  return vi.spyOn(random, 'between').mockReturnValue(step);
}

describe.each<[string, () => StoreOptions, string[]]>([
  ['by default', () => ({}), []],
  ['with memory', () => ({ memory: true }), []],
  [
    'as JSON with a prefix',
    () => ({ layout: 'json', client: autoDisconnect(new Redis(master.url, { keyPrefix: 'p:' })) }),
    [],
  ],
  ['without EVAL', () => ({}), ['eval']],
])("a tag's counter, %s,", (_, options, denied) => {
  it('rises although a failed read made Cacheable write version 1', () =>
    master.denying(denied, async () => {
      const store = autoDisconnect(createStore(master.options(options())));
      const tags = new CacheTags({ store });
      await tags.invalidateTag('product');
      await tags.setKeyTags('page', ['product']);
      await tags.invalidateTags(['product']);
      const second = await versionIn(store);
      await store.set(counter, 1);
      const third = await versionIn(store);
      expect([third > second, await tags.isKeyStale('page')]).toEqual([true, true]);
      await store.setMany([{ key: counter, value: 1, ttl: 600_000 }]);
      expect(await versionIn(store)).toBeGreaterThan(third);
      expect(await master.node.command('PTTL', ...(await master.keys('*:tag:*')))).toBe(-1);
    }));

  it('does not return to a version that a crash has lost', () =>
    master.denying(denied, async () => {
      const store = autoDisconnect(createStore(master.options(options())));
      const tags = new CacheTags({ store });
      await tags.invalidateTag('product');
      const [name = ''] = await master.keys('*:tag:*');
      const replicated = (await master.node.command('GET', name)) as string;
      await tags.invalidateTag('product');
      await tags.setKeyTags('page', ['product']);
      await master.node.command('SET', name, replicated);
      await tags.invalidateTag('product');
      expect(await tags.isKeyStale('page')).toBe(true);
    }));

  it.runIf(isKeyv6)('changes although Cacheable 4 writes a lower random version', () =>
    master.denying(denied, async () => {
      const store = autoDisconnect(createStore(master.options(options())));
      const tags = new CacheTags4({ store });
      // No random version is higher.
      const highest = 2 ** 52 + 2 ** 32;
      await tags.invalidateTag('product');
      const [name = ''] = await master.keys('*:tag:*');
      const stored = (await master.node.command('GET', name)) as string;
      await master.node.command('SET', name, stored.replace(/\d+/, String(highest)));
      await tags.setKeyTags('page', ['product']);
      expect(await tags.isKeyStale('page')).toBe(false);
      await tags.invalidateTag('product');
      expect([(await versionIn(store)) > highest, await tags.isKeyStale('page')]).toEqual([true, true]);
    }),
  );
});

const ttlMs = 600_000;

function bareStore(options?: StoreOptions): SwitchmasterStore {
  return new SwitchmasterStore(master.options(options));
}

async function expiresInRedis(key: string): Promise<boolean> {
  return (await master.node.command('PTTL', ...(await master.keys(`*${key}`)))) !== -1;
}

describe.each<[string, () => Keyv]>([
  ['createStore()', () => createStore(master.options({ ttlMs }))],
  ['a store with memory', () => createStore(master.options({ ttlMs, memory: true }))],
  ["the layout 'json'", () => createStore(master.options({ ttlMs, layout: 'json' }))],
  ['a bare store', () => new Keyv({ store: bareStore({ ttlMs }) })],
  ["the application's Keyv", () => new Keyv({ store: bareStore(), ttl: ttlMs + 0.5 })],
  [
    'a second copy of Keyv 6',
    () => new secondCopies[6]({ store: bareStore({ layout: 'keyv' }), ttl: ttlMs }),
  ],
])('the default TTL of %s', (__, open) => {
  it.each(['set', 'setMany'])('applies to everything but a counter in %s()', async (method) => {
    using _ = fixStep(1);
    const keyv = autoDisconnect(open());
    const entries = [
      { key: counter, value: 1 },
      { key: 'visits', value: 1 },
      { key: '--cacheable--tags--:default:key:page', value: { tags: { product: 1 } }, ttl: ttlMs },
      { key: `/search?q=${counter}s`, value: 'a page' },
    ];
    if (method === 'setMany') await keyv.setMany<unknown>(entries);
    else for (const { key, value, ttl } of entries) await keyv.set(key, value, ttl);

    for (const { key, value } of entries) {
      const expires = key !== counter;
      const raw = (await keyv.getRaw(key)) as KeyvValue<unknown> | undefined;
      expect(raw?.value).toEqual(value);
      expect(raw?.expires !== undefined, `${key} expires in Keyv`).toBe(expires);
      expect(await expiresInRedis(key), `${key} expires in Redis`).toBe(expires);
    }
  });
});

it.each<[string, () => Keyv]>([
  ['createStore()', () => createStore(master.options({ ttlMs }))],
  ['a bare store', () => new Keyv({ store: bareStore({ ttlMs }) })],
  ["the application's Keyv", () => new Keyv({ store: bareStore(), ttl: ttlMs })],
])('the default TTL of %s does not expire the tags of an entry that has no TTL', async (_, open) => {
  const store = autoDisconnect(open());
  await new CacheTags({ store }).setKeyTags('page', ['product']);
  const record = '--cacheable--tags--:default:key:page';
  expect(await store.getRaw(record)).toEqual({ value: { tags: { product: 0 } } });
  expect(await expiresInRedis(record)).toBe(false);
});

it('`ttlMs` does not apply to a counter that is written without a Keyv', async () => {
  await autoDisconnect(bareStore({ ttlMs })).set(counter, '1');
  expect(await expiresInRedis(counter)).toBe(false);
});

it('the next invalidation removes the TTL that another store has given a counter', async () => {
  using _ = fixStep(5);
  const entry = JSON.stringify({ value: 1, expires: Date.now() + ttlMs });
  await master.node.command('SET', `cache::${counter}`, entry, 'PX', ttlMs);
  const store = autoDisconnect(createStore(master.options({ ttlMs })));
  await new CacheTags({ store }).invalidateTag('product');
  expect([await store.getRaw(counter), await expiresInRedis(counter)]).toEqual([{ value: 6 }, false]);
});

it("a version rises beyond the range of the server's integers", async () => {
  using _ = fixStep(2 ** 20);
  await master.node.command('SET', `cache::${counter}`, `{"value":${2n ** 63n}}`);
  const store = autoDisconnect(createStore(master.options()));
  await new CacheTags({ store }).invalidateTag('product');
  expect(await versionIn(store)).toBe(2 ** 63 + 2 ** 20);
});

it('a resent write does not lower a counter that another process has raised meanwhile', async () => {
  using _ = fixStep(5);
  const client = autoDisconnect(new Redis(master.url));
  const store = autoDisconnect(createStore(master.options({ client })));
  const other = autoDisconnect(createStore(master.options()));
  await store.set(counter, 1);
  vi.spyOn(client, 'call').mockImplementationOnce(async () => {
    await other.set(counter, 10);
    throw new SwitchmasterError('IN_DOUBT', 'No replica has confirmed the write');
  });
  expect([await store.set(counter, 2), await store.get(counter)]).toEqual([true, 15]);
});

it('without EVAL, setMany() raises a counter of two digits among other entries', async () => {
  using _ = fixStep(20);
  const store = autoDisconnect(createStore(master.options()));
  await store.set(counter, 20);
  await master.denying(['eval'], () => store.setMany([counter, 'page'].map((key) => ({ key, value: 10 }))));
  expect(await store.getMany([counter, 'page'])).toEqual([40, 10]);
});

it('without EVAL, a counter that cannot be read is not lowered', async () => {
  const store = autoDisconnect(createStore(master.options()));
  await store.set(counter, 2);
  const before = await versionIn(store);
  await master.denying(['get', 'eval'], () => new CacheTags({ store }).invalidateTag('product'));
  await until(() => (store.store as SwitchmasterStore).stats.journal === 0);
  expect(await versionIn(store)).toBeGreaterThan(before);
});

it('clear() deletes a counter, and a pattern does not', async () => {
  const store = autoDisconnect(createStore(master.options()));
  await store.setMany([counter, 'product'].map((key) => ({ key, value: 2 })));
  await (store.store as SwitchmasterStore).deleteByPattern('*product');
  expect(await master.keys()).toEqual([`cache::${counter}`]);
  await store.clear();
  expect(await master.keys()).toEqual([]);
});

it('a failed invalidateTag() takes effect in its own process at once, and is repeated', async () => {
  const [store, other] = [
    autoDisconnect(createStore(master.options())),
    autoDisconnect(createStore(master.options())),
  ];
  const tags = new CacheTags({ store });
  await tags.setKeyTags('page', ['product']);
  await master.node.command('CONFIG', 'SET', 'maxmemory', '1');
  try {
    await tags.invalidateTag('product');
    expect(await tags.isKeyStale('page')).toBe(true);
  } finally {
    await master.node.command('CONFIG', 'SET', 'maxmemory', '0');
  }
  await store.disconnect();
  expect(await new CacheTags({ store: other }).isKeyStale('page')).toBe(true);
});

it.each([false, true])(
  'an entry that only Cacheable has in its memory is stale until it is stored, with throwOnErrors %s',
  async (throwOnErrors) => {
    const store = autoDisconnect(createStore(master.options({ throwOnErrors })));
    const tags = new CacheTags({ store });
    const fill = (): Promise<unknown> =>
      Promise.allSettled([store.set('page', 'old'), tags.setKeyTags('page', ['product'])]);
    await master.denying(['set'], fill);
    await tags.invalidateTag('product');
    expect(await tags.getStaleKeys(['page', 'untagged'])).toEqual(['page']);
    await until(() => (store.store as SwitchmasterStore).stats.journal === 0);
    await fill();
    expect(await tags.isKeyStale('page')).toBe(false);
  },
);
