import { createResolver, type ResolverOptions } from '@switchmaster/core';
import { eventually, startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import * as redis from 'redis';
import { describe, expect, test } from 'vitest';
import { createFollowingPool } from '../src/following.ts';
import type { Library } from '../src/library.ts';
import { follow, libraries } from './harness.ts';

/** Shorter than by default where a test waits for it, so that it is quick. */
const hasty = { connectTimeout: 300 };
const socket = { connectTimeout: 20_000 };

/** Nobody waits for that long: what ends in time does not end by it. */
const patient = { connectTimeout: 600_000 };

describe.each(libraries)('%s: connect() that nobody listens to', (_, library) => {
  const reasons: [reason: string, name: string, nodePassword: string | undefined, message: RegExp][] = [
    ['the name is wrong', 'other', undefined, /^No master named 'other'/],
    ['the password is refused', 'mymaster', 'wrong', /^Node \S+ rejected the connection: WRONGPASS/],
  ];

  test.each(reasons)('rejects with the cause: %s', async (__, name, password, message) => {
    await using node = await startFakeNode({ password: 'right' });
    await using sentinel = await startFakeSentinel({ master: node });
    for (const cause of await causes(library, { name, sentinels: [sentinel], node: { password } }))
      expect(cause).toMatch(message);
  });

  test('rejects with the cause: the port is one of a node', async () => {
    await using node = await startFakeNode();
    for (const cause of await causes(library, { name: 'mymaster', sentinels: [node] }, patient))
      expect(cause).toMatch(/is a Redis node, not a sentinel/);
  });

  test('rejects with the cause: no sentinel is reachable', async () => {
    const sentinel = await startFakeSentinel({ master: { host: '127.0.0.1', port: 1 } });
    const { host, port } = sentinel;
    await sentinel[Symbol.asyncDispose]();
    for (const cause of await causes(library, { name: 'mymaster', sentinels: [{ host, port }] }, hasty))
      expect(cause).toMatch(/^No sentinel replied/);
  });
});

describe.each(libraries)('%s: the end of a client', (_, library) => {
  test('close() settles where the connection is lost and a command waits, which is rejected', async () => {
    await using node = await startFakeNode();
    await using sentinel = await startFakeSentinel({ master: node });
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const client = follow(library, resolver, { socket: patient });
    client.on('error', () => {});
    await client.connect();
    await node.refuse();
    node.dropConnections();
    await eventually(() => expect(client.isReady).toBe(false));
    const outcomes = await Promise.allSettled([client.get('key'), client.close()]);
    expect(outcomes.map(({ status }) => status)).toEqual(['rejected', 'fulfilled']);
  });

  test("a pool's close() settles where the connection is lost and a command waits, which is rejected", async () => {
    await using node = await startFakeNode();
    await using sentinel = await startFakeSentinel({ master: node });
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const pool = createPool(library, resolver, { socket: patient });
    await pool.connect();
    await node.refuse();
    node.dropConnections();
    await expect(pool.get('key')).rejects.toThrow('was lost');
    const outcomes = await Promise.allSettled([pool.get('key'), pool.close()]);
    expect(outcomes.map(({ status }) => status)).toEqual(['rejected', 'fulfilled']);
    expect(pool.isOpen).toBe(false);
  });

  test("a pool's close() settles where there has been no connection yet", async () => {
    await using node = await startFakeNode();
    await using sentinel = await startFakeSentinel({ master: node });
    await node.refuse();
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const pool = createPool(library, resolver, { socket: patient });
    const outcomes = await Promise.allSettled([pool.connect(), pool.close()]);
    expect(outcomes.map(({ status }) => status)).toEqual(['rejected', 'fulfilled']);
  });

  test('destroy() in the turn of connect() leaves no connection', async () => {
    await using node = await startFakeNode();
    await using sentinel = await startFakeSentinel({ master: node });
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const client = follow(library, resolver, { socket });
    const connecting = client.connect();
    client.destroy();
    await expect(connecting).rejects.toThrow('the client was closed');
    expect([client.isOpen, client.isReady]).toEqual([false, false]);
    await client.connect();
    expect(await client.set('key', 'value')).toBe('OK');
    client.destroy();
  });
});

test.each(libraries)('%s: duplicate() goes where the user says', async (_, library) => {
  await using node = await startFakeNode();
  await using other = await startFakeNode();
  await using sentinel = await startFakeSentinel({ master: node });
  await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
  const client = follow(library, resolver, { socket });
  const { host, port } = other;
  for (const [key, place] of Object.entries({
    socket: { socket: { host, port } },
    url: { url: `redis://${host}:${port}` },
  })) {
    const plain = client.duplicate(place);
    plain.on('error', () => {});
    await plain.connect();
    await plain.set(key, 'there');
    plain.destroy();
  }
  expect([[...other.data.keys()], [...node.data.keys()]]).toEqual([['socket', 'url'], []]);
});

test("a role that there is not gives no client, as ioredis' own word", () => {
  const source = { name: 'mymaster', sentinels: ['127.0.0.1:1'] };
  expect(() => follow(redis, source, { role: 'slave' })).toThrow(
    "`role`: expected 'master' or 'replica', got 'slave'",
  );
});

/** What a client, its waiting command and a pool reject with. All of them are closed then. */
async function causes(
  library: Library,
  source: ResolverOptions,
  waits: typeof socket = socket,
): Promise<readonly string[]> {
  await using resolver = createResolver(source);
  const client = follow(library, resolver, { socket: waits });
  const pool = createPool(library, resolver, { socket: waits }, { minimum: 2 });
  const outcomes = [
    ...(await Promise.allSettled([client.connect(), client.get('key'), pool.connect()])),
    // It hears nothing of the first attempt.
    ...(await Promise.allSettled([pool.connect()])),
  ];
  expect([client.isOpen, pool.isOpen]).toEqual([false, false]);
  return outcomes.map((outcome) =>
    outcome.status === 'rejected' ? (outcome.reason as Error).message : 'none',
  );
}

function createPool(...options: Parameters<typeof createFollowingPool>): redis.RedisClientPoolType {
  return createFollowingPool(...options) as redis.RedisClientPoolType;
}
