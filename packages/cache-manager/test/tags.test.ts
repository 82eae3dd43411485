import { CacheTags } from '@cacheable/utils';
import { SwitchmasterError } from '@switchmaster/core';
import { Redis } from 'ioredis';
import { describe, expect, it, vi } from 'vitest';
import { createStore, type StoreOptions, type SwitchmasterStore } from '../src/index.ts';
import { autoDisconnect, SingleMaster } from './single-master.ts';

const master = new SingleMaster();

const counter = '--cacheable--tags--:default:tag:product';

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
      expect(await store.get(counter)).toBe(2);
      await store.set(counter, 1);
      expect([await store.get(counter), await tags.isKeyStale('page')]).toEqual([3, true]);
      await store.setMany([{ key: counter, value: 1, ttl: 600_000 }]);
      expect(await store.get(counter)).toBe(4);
      expect(await master.node.command('PTTL', ...(await master.keys('*:tag:*')))).toBeGreaterThan(0);
    }));
});

it('a resent write does not lower a counter that another process has raised meanwhile', async () => {
  const client = autoDisconnect(new Redis(master.url));
  const store = autoDisconnect(createStore(master.options({ client })));
  const other = autoDisconnect(createStore(master.options()));
  await store.set(counter, 1);
  vi.spyOn(client, 'call').mockImplementationOnce(async () => {
    await other.set(counter, 10);
    throw new SwitchmasterError('IN_DOUBT', 'No replica has confirmed the write');
  });
  expect([await store.set(counter, 2), await store.get(counter)]).toEqual([true, 11]);
});

it('without EVAL, setMany() raises a counter of two digits among other entries', async () => {
  const store = autoDisconnect(createStore(master.options()));
  await store.set(counter, 20);
  await master.denying(['eval'], () => store.setMany([counter, 'page'].map((key) => ({ key, value: 10 }))));
  expect(await store.getMany([counter, 'page'])).toEqual([21, 10]);
});

it('without EVAL, a counter that cannot be read is not written', async () => {
  const store = autoDisconnect(createStore(master.options()));
  await store.set(counter, 2);
  await master.denying(['get', 'eval'], () => new CacheTags({ store }).invalidateTag('product'));
  expect(await store.get(counter)).toBe(2);
});

it('clear() deletes a counter, and a pattern does not', async () => {
  const store = autoDisconnect(createStore(master.options()));
  await store.setMany([counter, 'product'].map((key) => ({ key, value: 2 })));
  await (store.store as SwitchmasterStore).deleteByPattern('*product');
  expect(await master.keys()).toEqual([`cache::${counter}`]);
  await store.clear();
  expect(await master.keys()).toEqual([]);
});
