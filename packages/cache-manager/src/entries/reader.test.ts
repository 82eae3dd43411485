import { allowWarning } from '@switchmaster/test-support/warnings';
import { describe, expect, test, vi } from 'vitest';
import { createScriptedStore } from '../../test/scripted-store.ts';
import { StaleKeys } from '../journal/stale-keys.ts';
import type { SwitchmasterStore } from '../keyv/store.ts';

describe.each<[string, (store: SwitchmasterStore) => Promise<boolean>]>([
  ['get()', async (store) => (await store.get('key')) !== undefined],
  ['getMany()', async (store) => (await store.getMany(['key']))[0] !== undefined],
  ['has()', (store) => store.has('key')],
])('%s', (_, isHit) => {
  test('misses a key whose delete fails before the reply', async () => {
    const [store, client] = await createScriptedStore();
    const deliver = client.delayReplies('GET', 'EXISTS');
    const read = isHit(store);
    client.refused = ['UNLINK'];
    await store.delete('key');
    deliver();
    expect(await read).toBe(false);
  });

  test('misses a key whose pending delete succeeds before the reply', async () => {
    const [store, client] = await createScriptedStore();
    client.refused = ['UNLINK'];
    await store.delete('key');
    const deliver = client.delayReplies('GET', 'EXISTS');
    const read = isHit(store);
    client.refused = [];
    await store.delete('key');
    deliver();
    expect(await read).toBe(false);
  });

  // The journal returns a promise when it has too many patterns to compare at once.
  test.each([
    ['a pattern matches at the start', Promise.resolve(true), false, false],
    ['a pattern matches at the reply', false, Promise.resolve(true), false],
    ['no pattern matches', false, Promise.resolve(false), true],
  ])('waits for a deferred comparison: %s', async (__, atStart, atReply, expected) => {
    const [store, client] = await createScriptedStore({ memory: { ttlMs: 60_000 } });
    using isInvalid = vi.spyOn(StaleKeys.prototype, 'includes');
    isInvalid.mockReturnValueOnce(atStart).mockReturnValueOnce(atReply);
    expect(await isHit(store)).toBe(expected);
    // Only memory could still serve the value.
    if (!expected) client.data.clear();
    expect(await isHit(store)).toBe(expected);
  });
});

test.each([
  ['has expired', { expires: 1000 }, false],
  ['expires later', { expires: Number.MAX_SAFE_INTEGER }, true],
  ['never expires', {}, true],
])('during an outage, has() checks an entry in memory that %s', async (_, expiry, expected) => {
  allowWarning(/The cache is unavailable/);
  const [store, client] = await createScriptedStore({
    memory: { staleIfErrorMs: 60_000 },
    breaker: { failures: 1 },
    readTimeoutMs: 1,
  });
  await store.set('key', JSON.stringify({ value: { expires: 1 }, ...expiry }));
  client.refused = ['GET', 'EXISTS', 'UNLINK'];
  await store.get('other');
  expect(await store.has('key')).toBe(expected);
});

test('with `throwOnErrors`, a failed MGET does not report its keys as absent', async () => {
  const [store, client] = await createScriptedStore({ throwOnErrors: true });
  client.refused = ['MGET'];
  await expect(store.getMany(Array.from({ length: 201 }, (_, id) => `${id}`))).rejects.toThrow('MGET failed');
});

test('a value whose expiry cannot be read is a miss', async () => {
  const [store, client] = await createScriptedStore({ layout: 'json' });
  await store.set('key', JSON.stringify({ value: 1 }));
  client.refused = ['PTTL'];
  expect(await store.get('key')).toBeUndefined();
});

test('during an outage, memory serves the expired copy of a failed write', async () => {
  allowWarning(/The cache is unavailable/);
  const [store, client] = await createScriptedStore({
    memory: { ttlMs: 1 },
    breaker: { failures: 1 },
    readTimeoutMs: 20,
  });
  client.refused = ['SET', 'GET', 'UNLINK'];
  expect(await store.set('key', 'new')).toBe(false);
  // The copy expires while this read waits for its timeout.
  await store.get('other');
  expect([await store.get('key'), store.stats.stale]).toEqual(['new', 1]);
});
