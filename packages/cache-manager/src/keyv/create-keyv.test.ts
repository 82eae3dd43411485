// The result of createStore() behaves the same on Keyv 5 and 6.

import { expectWarnings } from '@switchmaster/test-support/warnings';
import { createCache } from 'cache-manager';
import { expect, it, vi } from 'vitest';
import { ScriptedClient } from '../../test/scripted-store.ts';
import { autoDisconnect } from '../../test/single-master.ts';
import { Misses } from '../entries/misses.ts';
import { createStore, type StoreOptions } from '../index.ts';

function open(options: StoreOptions = {}): [ReturnType<typeof createStore>, ScriptedClient] {
  const client = new ScriptedClient();
  const keyv = autoDisconnect(createStore({ client, ...options }));
  // cache-manager 8 adds such a listener, with which Keyv 6 would hide every failure.
  keyv.on('error', () => {});
  return [keyv, client];
}

it('has() is no miss, so a later set() waits for Redis', async () => {
  using missed = vi.spyOn(Misses.prototype, 'add');
  const [keyv] = open();
  expect([await keyv.has('a'), await keyv.hasMany(['b'])]).toEqual([false, [false]]);
  await keyv.get('c');
  expect(missed.mock.calls).toEqual([['cache::c']]);
});

it('an expired entry misses, even if Redis still has it', async () => {
  const [keyv, client] = open();
  const reads = [
    (): unknown => keyv.get('a'),
    (): unknown => keyv.getRaw('a'),
    async (): Promise<unknown> => (await keyv.getMany(['a']))[0],
  ];
  for (const read of reads) {
    client.data.set('cache::a', '{"value":"old","expires":1}');
    expect(await read()).toBeUndefined();
  }
});

const circular: Record<string, unknown> = {};
circular['self'] = circular;

it.each<[string, unknown, StoreOptions]>([
  ['a circular value', circular, {}],
  ["a BigInt in the layout 'json'", 1n, { layout: 'json' }],
])('a write of %s rejects, because the old value stays', async (_, value, options) => {
  const [keyv] = open(options);
  await expect(keyv.set('a', value)).rejects.toThrow(/call stack|BigInt/);
});

it("the layout 'json' stores what JSON.stringify() returns", async () => {
  const [keyv, client] = open({ layout: 'json' });
  const value = { bytes: new Uint8Array([1]), buffer: Buffer.from('a'), text: ':bigint:1' };
  await keyv.set('a', value);
  expect(client.data.get('a')).toBe(JSON.stringify(value));
});

it('get() takes `raw` with several keys too', async () => {
  const [keyv] = open();
  await keyv.set('a', 1);
  const older = keyv as unknown as { get(keys: string[], options: object): Promise<unknown> };
  expect(await older.get(['a'], { raw: true })).toEqual([{ value: 1 }]);
});

it.each<StoreOptions>([{}, { ttlMs: 60_000, memory: true }, { layout: 'no-namespace' }])(
  'a number as a key is its string, with %j',
  async (options) => {
    const [keyv] = open(options);
    const [id, other] = [42, 7] as unknown as [string, string];
    await keyv.set('42', 'old');
    expect([await keyv.set(id, 'new'), await keyv.get('42')]).toEqual([true, 'new']);
    expect(await keyv.setMany([{ key: other, value: 'many' }])).toEqual([true]);
    expect([await keyv.get(id), await keyv.getMany([other, '7'])]).toEqual(['new', ['many', 'many']]);
    expect([await keyv.has(id), await keyv.hasMany([other])]).toEqual([true, [true]]);
    await keyv.delete(id);
    await keyv.deleteMany([other]);
    expect(await keyv.getMany(['42', '7'])).toEqual([undefined, undefined]);
  },
);

it('a write of a number as a key with an invalid TTL deletes the old value', async () => {
  expectWarnings(/Entries with an invalid TTL are not stored/);
  const [keyv] = open();
  await keyv.set('42', 'old');
  expect([await keyv.set(42 as never, 'new', NaN), await keyv.get('42')]).toEqual([false, undefined]);
});

it.each(['null', '42', '"text"', '[1]', 'no JSON'])('the foreign value %s misses alone', async (text) => {
  const [keyv, client] = open();
  const cache = createCache({ stores: [keyv] });
  await cache.set('ours', 1);
  client.data.set('cache::theirs', text);
  expect(await cache.mget(['ours', 'theirs'])).toEqual([1, undefined]);
  expect(await keyv.getMany(['ours', 'theirs'])).toEqual([1, undefined]);
  expect((await keyv.getManyRaw(['ours', 'theirs']))[0]).toEqual({ value: 1 });
  expect(await keyv.get('theirs')).toBeUndefined();
  expect(await cache.wrap('theirs', () => 2)).toBe(2);
});

it('a value that cannot be parsed misses alone without an error listener too', async () => {
  const [keyv, client] = open();
  keyv.removeAllListeners('error');
  await keyv.set('ours', 1);
  client.data.set('cache::theirs', 'no JSON');
  expect(await keyv.getMany(['ours', 'theirs'])).toEqual([1, undefined]);
});

it('with throwOnErrors, a value that cannot be parsed rejects', async () => {
  const [keyv, client] = open({ throwOnErrors: true });
  client.data.set('cache::a', 'no JSON');
  await expect(keyv.get('a')).rejects.toThrow(SyntaxError);
});
