// Keyv deletes the key of an expired entry. If that entry is a copy from `memory`, another process may have renewed the key.

import { setImmediate as nextIteration } from 'node:timers/promises';
import { gunzipSync, gzipSync } from 'node:zlib';
import { Keyv } from 'keyv';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { secondCopies, withFormat, type Format } from './keyvs.ts';
import { createScriptedStore, type ScriptedClient } from './scripted-store.ts';

const redisKey = 'cache::key';
const options = { memory: true, namespace: 'cache' };

const entry = (value: string, ttlMs?: number): object => ({ value, expires: ttlMs && Date.now() + ttlMs });
const compress = (data: unknown): string => gzipSync(JSON.stringify(data)).toString('base64');
const decompress = (text: string): never =>
  JSON.parse(gunzipSync(Buffer.from(text, 'base64')).toString()) as never;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date', 'performance'] });
  return () => void vi.useRealTimers();
});

async function open(format?: Format): Promise<[Keyv, ScriptedClient]> {
  const [store, client] = await createScriptedStore(options);
  const keyv = new Keyv({ store, namespace: 'cache', useKeyPrefix: false });
  return [format ? withFormat(keyv, format) : keyv, client];
}

test('getMany() misses a copy that expires while it reads other keys', async () => {
  const [keyv, client] = await open();
  await keyv.set('key', 'old', 1000);
  await keyv.set('longer', 'copy', 3000);
  client.data.set(redisKey, JSON.stringify(entry('renewed')));
  client.data.set('cache::other', JSON.stringify(entry('read')));
  const deliver = client.delayReplies('GET');
  const values = keyv.getMany(['key', 'longer', 'other']);
  // Keyv 6 runs its hooks before it calls the store.
  await nextIteration();
  vi.advanceTimersByTime(1001);
  deliver();
  expect(await values).toEqual([undefined, 'copy', 'read']);
  expect(await keyv.getMany(['key'])).toEqual(['renewed']);
});

describe('with compression', () => {
  const gzip = { stringify: compress, parse: decompress };

  test.each([
    [1000, 900, 'old'],
    [1000, 1001, 'renewed'],
    [undefined, 1001, 'old'],
  ])('a copy with the TTL %s is read after %i ms as %s', async (ttlMs, laterMs, expected) => {
    const [keyv, client] = await open(gzip);
    client.data.set(redisKey, compress(entry('old', ttlMs)));
    await keyv.get('key');
    client.data.set(redisKey, compress(entry('renewed')));
    vi.advanceTimersByTime(laterMs);
    expect(await keyv.get('key')).toBe(expected);
  });

  test('the TTL of a write includes the time to serialize it', async () => {
    const stringify = (data: unknown): string => {
      vi.advanceTimersByTime(100);
      return compress(data);
    };
    const [keyv, client] = await open({ ...gzip, stringify });
    await keyv.set('key', 'old', 1000);
    client.data.set(redisKey, compress(entry('renewed')));
    expect(await keyv.get('key')).toBe('old');
    vi.advanceTimersByTime(901);
    expect(await keyv.get('key')).toBe('renewed');
  });

  test.each<[string, Format['parse']]>([
    ['is still being decoded', () => new Promise(() => {})],
    ['could not be decoded', () => Promise.reject(new Error('No key'))],
  ])('a copy is not served if its expiry %s', async (_, parse) => {
    const [keyv, client] = await open({ ...gzip, parse });
    await keyv.set('key', 'old', 1000);
    withFormat(keyv, gzip);
    client.data.set(redisKey, compress(entry('renewed')));
    expect(await keyv.get('key')).toBe('renewed');
  });

  test('the store decodes once for overlapping reads, and neither for a hit nor for a write without a TTL', async () => {
    const parse = vi.fn<(text: string) => Promise<never>>((text) => nextIteration(decompress(text)));
    const [keyv, client] = await open({ ...gzip, parse });
    client.data.set(redisKey, compress(entry('old', 1000)));
    await Promise.all([keyv.get('key'), keyv.get('key')]);
    client.data.clear();
    expect(await keyv.get('key')).toBe('old');
    await keyv.set('other', 'value');
    // Keyv itself decodes once per read.
    expect(parse).toHaveBeenCalledTimes(3 + 1);
  });
});

describe('under a second copy of Keyv 6, memory serves', () => {
  const Keyv6 = secondCopies[6];

  test('only its own writes in a custom format, and warns once', async () => {
    using warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    const [store, client] = await createScriptedStore(options);
    const keyv = new Keyv6({ store, serialization: { stringify: compress, parse: decompress } });
    await keyv.set('key', 'own', 1000);
    client.data.set(redisKey, compress(entry('old', 2000)));
    expect(await keyv.get('key')).toBe('own');
    // Keyv checks the expiry a moment after the read.
    vi.advanceTimersByTime(995);
    expect(await keyv.get('key')).toBe('old');
    client.data.set(redisKey, compress(entry('renewed')));
    vi.advanceTimersByTime(1100);
    expect(await keyv.get('key')).toBe('renewed');
    expect(warn.mock.calls.map(([text]) => text)).toEqual([expect.stringContaining('`memory` serves only')]);
  });

  test.each([
    ['old', 1000],
    ['old', undefined],
    [undefined, undefined],
  ])('the value %s with the TTL %s that it has read in the default format', async (value, ttlMs) => {
    const [store, client] = await createScriptedStore(options);
    const [writer] = await createScriptedStore({ client, namespace: 'cache' });
    const [keyv, other] = [new Keyv6({ store }), new Keyv6({ store: writer })];
    await other.set('key', value, ttlMs);
    await keyv.get('key');
    await other.set('key', 'renewed');
    expect(await keyv.get('key')).toBe(value);
  });
});
