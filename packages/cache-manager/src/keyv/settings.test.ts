import { createCache } from 'cache-manager';
import { Keyv } from 'keyv';
import { Keyv as Keyv5 } from 'keyv5';
import { Keyv as Keyv6 } from 'keyv6';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { isKeyv6, secondCopies } from '../../test/keyvs.ts';
import { createScriptedStore } from '../../test/scripted-store.ts';
import type { LayoutName } from '../layout/layout.ts';
import type { SwitchmasterStore } from './store.ts';

type Wrap = (store: SwitchmasterStore) => { set(key: string, value: string, ttl?: number): Promise<unknown> };

let warnings: string[];
beforeEach(() => {
  warnings = [];
  const warn = vi
    .spyOn(process, 'emitWarning')
    .mockImplementation((text) => void warnings.push(String(text)));
  // Keyv 6 derives the TTL from the expiry time.
  const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now());
  return () => [warn, clock].forEach((spy) => spy.mockRestore());
});

test.each<[string, ttl: string | undefined, Wrap]>([
  ['no Keyv', '60000', (store) => store],
  ['Keyv 5', '60000', (store) => new Keyv5({ store })],
  ['a Keyv that gets the store later', '60000', (store) => Object.assign(new Keyv(), { store })],
  ['a Keyv 5 with a ttl', '5000', (store) => new Keyv5({ store, ttl: 5000 })],
  // Keyv 6 does not tell 0 from no `ttl`.
  ['a Keyv with the ttl 0', isKeyv6 ? '60000' : undefined, (store) => new Keyv({ store, ttl: 0 })],
  ['a second copy of Keyv 5', '60000', (store) => new secondCopies[5]({ store })],
  ['a second copy of Keyv 6', '60000', (store) => new secondCopies[6]({ store })],
  ['Keyv 6', '60000', (store) => new Keyv6({ store })],
  ['a Keyv 6 with a ttl', '5000', (store) => new Keyv6({ store, ttl: 5000 })],
])('with ttlMs and %s, entries get the TTL %s', async (_, ttl, wrap) => {
  const [store, client] = await createScriptedStore({ ttlMs: 60_000, layout: 'keyv' });
  using send = vi.spyOn(client, 'sendCommand');
  const cache = wrap(store);
  for (const key of ['a', 'b']) await cache.set(key, 'value');
  const writes = send.mock.calls.filter(([[name]]) => name === 'SET');
  expect(writes.map(([command]) => command[4])).toEqual([ttl, ttl]);
  expect(warnings).toEqual([]);
});

describe.each([
  ['a second copy of Keyv 5', secondCopies[5]],
  ['a second copy of Keyv 6', secondCopies[6]],
  ["the application's Keyv", Keyv],
])('with ttlMs and %s', (_, Class) => {
  test('cache-manager sees the expiry of entries that were written without a TTL', async () => {
    const [store] = await createScriptedStore({ ttlMs: 60_000, layout: 'keyv' });
    const keyv = new Class({ store });
    await keyv.set('a', { expires: 1 });
    await keyv.setMany([{ key: 'b', value: 2 }]);
    const expires = Date.now() + 60_000;
    expect([await keyv.getRaw('a'), await keyv.getRaw('b')]).toEqual([
      { value: { expires: 1 }, expires },
      { value: 2, expires },
    ]);
    expect(await createCache({ stores: [keyv] }).ttl('a')).toBe(expires);
  });

  test("a record of Cacheable's tags does not expire, because another copy of its entry may not", async () => {
    const [store, client] = await createScriptedStore({ ttlMs: 60_000, layout: 'keyv' });
    using send = vi.spyOn(client, 'sendCommand');
    await new Class({ store }).set('--cacheable--tags--:default:key:page', { tags: { product: 1 } });
    const writes = send.mock.calls.filter(([[name]]) => name === 'SET');
    expect(writes.map(([command]) => command.slice(2))).toEqual([['{"value":{"tags":{"product":1}}}']]);
  });
});

test("with ttlMs and the application's Keyv, cache-manager can store an entry without expiry", async () => {
  const [store, client] = await createScriptedStore({ ttlMs: 60_000, layout: 'keyv' });
  using send = vi.spyOn(client, 'sendCommand');
  await createCache({ stores: [new Keyv({ store })] }).set('a', 1, isKeyv6 ? null : 0);
  const writes = send.mock.calls.filter(([[name]]) => name === 'SET');
  expect(writes.map(([command]) => command.slice(2))).toEqual([['{"value":1}']]);
});

test('with ttlMs and Keyv 6, an entry expires although its key contains the prefix of tags', async () => {
  const [store] = await createScriptedStore({ ttlMs: 60_000, layout: 'keyv' });
  const [keyv, key] = [new Keyv6({ store }), '/search?q=--cacheable--tags--:'];
  await keyv.set(key, 'a page');
  expect(await keyv.getRaw(key)).toHaveProperty('expires', Date.now() + 60_000);
});

test('with ttlMs and no Keyv, a value is stored unchanged', async () => {
  const [store] = await createScriptedStore({ ttlMs: 60_000 });
  await store.set('a', '{"value":1}');
  expect(await store.get('a')).toBe('{"value":1}');
});

test('with throwOnErrors, a TTL that is no number rejects, and keeps the previous value', async () => {
  const [store, client] = await createScriptedStore({ throwOnErrors: true });
  await expect(store.set('key', 'new', NaN)).rejects.toMatchObject({ code: 'INVALID_OPTION' });
  expect(client.data.get('cache::key')).toBe('old');
});

const namespace = 'app';
const useKeyPrefix = false;

test.each<[LayoutName, string, key: string, Wrap]>([
  ['keyv', 'Keyv 6', 'app::a', (store) => new Keyv6({ store, namespace })],
  ['json', 'Keyv 6 without a namespace', 'a', (store) => new Keyv6({ store })],
  ['json', 'Keyv 5', 'app:a', (store) => new Keyv5({ store, namespace })],
  ['json', 'Keyv 5 without a prefix or a namespace', 'a', (store) => new Keyv5({ store, useKeyPrefix })],
])('with the layout %s and %s, the key is %s', async (layout, _, key, wrap) => {
  const [store, client] = await createScriptedStore({ layout });
  await wrap(store).set('a', 'value');
  expect([...client.data.keys()]).toContain(key);
  expect(warnings).toEqual([]);
});

test.each<[LayoutName, string, Wrap]>([
  ['json', 'Keyv 6', (store) => new Keyv6({ store, namespace })],
  ['no-namespace', 'Keyv 6', (store) => new Keyv6({ store, namespace })],
  [
    'json',
    "the application's Keyv without a prefix",
    (store) => new Keyv({ store, namespace, useKeyPrefix }),
  ],
])('the layout %s refuses the namespace of %s', async (layout, _, wrap) => {
  const [store] = await createScriptedStore({ layout });
  expect(() => wrap(store)).toThrow("namespace 'app' cannot be applied");
});
