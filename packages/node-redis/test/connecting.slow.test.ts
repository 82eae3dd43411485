import { once } from 'node:events';
import { createResolver, type ResolverOptions } from '@switchmaster/core';
import { closedAddress } from '@switchmaster/test-support/closed-port';
import { loopback } from '@switchmaster/test-support/loopbacks';
import { eventually, startFakeNode, startFakeSentinel, type FakeNode } from '@switchmaster/testing';
import * as redis from 'redis';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Library } from '../src/library.ts';
import { createTestClient, createTestPool, libraries, type Client } from './harness.ts';
import { creators } from './sentinels.ts';

/** For tests that wait for the timeout. */
const shortTimeout = { connectTimeout: 300 };
const socket = { connectTimeout: 20_000 };

/** Longer than any test, so a test that passes did not rely on it. */
const noTimeout = { connectTimeout: 600_000 };

describe.each(libraries)('%s: connect() without an error listener', (_, library) => {
  const reasons: [reason: string, name: string, nodePassword: string | undefined, message: RegExp][] = [
    ['the name is wrong', 'other', undefined, /^No master named 'other'/],
    ['the password is wrong', 'mymaster', 'wrong', /^Node \S+ rejected the connection: WRONGPASS/],
  ];

  test.each(reasons)('rejects with the cause: %s', async (__, name, password, message) => {
    await using node = await startFakeNode({ password: 'right' });
    await using sentinel = await startFakeSentinel({ master: node });
    for (const cause of await causes(library, { name, sentinels: [sentinel], node: { password } }))
      expect(cause).toMatch(message);
  });

  test('rejects with the cause: a sentinel address is that of a node', async () => {
    await using node = await startFakeNode();
    for (const cause of await causes(library, { name: 'mymaster', sentinels: [node] }, noTimeout))
      expect(cause).toMatch(/is a Redis node, not a sentinel/);
  });

  test('rejects with the cause: no sentinel is reachable', async () => {
    for (const cause of await causes(library, { name: 'mymaster', sentinels: [closedAddress] }, shortTimeout))
      expect(cause).toMatch(/^No sentinel replied/);
  });
});

describe.each(['import', 'preload hook'] as const)('%s: createSentinel() without a password', (kind) => {
  test.each(['sentinel', 'node'])('names only its own options for a %s', async (server) => {
    await using master = await startFakeNode({ password: 'secret' });
    await using sentinel = await startFakeSentinel({
      master,
      ...(server === 'sentinel' && { password: 'secret' }),
    });
    const options = { name: 'mymaster', sentinelRootNodes: [sentinel], maxCommandRediscovers: 0 };
    const client = creators(redis)[kind](options);
    onTestFinished(() => client.destroy());
    const names = `\`${server}ClientOptions.username\` and \`${server}ClientOptions.password\``;
    await expect(client.connect()).rejects.toThrow(`Check ${names} of the client: no password is set.`);
  });
});

describe.each(libraries)('%s: connect() with an error listener', (_, library) => {
  test.each([
    ['NAME_UNKNOWN', { name: 'other' }],
    ['SENTINELS_UNREACHABLE', { sentinels: [closedAddress] }],
  ])('emits %s for each attempt', async (code, wrong) => {
    await using node = await startFakeNode();
    await using sentinel = await startFakeSentinel({ master: node });
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel], ...wrong });
    const codes: unknown[] = [];
    const reconnectStrategy = vi.fn<() => number>(() => 0);
    const client = createTestClient(library, resolver, { socket: { connectTimeout: 50, reconnectStrategy } });
    onTestFinished(() => client.destroy());
    client.on('error', (error: { code: string }) => codes.push(error.code));
    client.connect().catch(() => {});
    await eventually(() => codes.filter((one) => one === code).length >= 3);
    expect(codes).toHaveLength(reconnectStrategy.mock.calls.length);
  });
});

describe.each(libraries)('%s: closing', (_, library) => {
  test('close() resolves without a connection, and rejects waiting commands', async () => {
    await using node = await startFakeNode({ host: loopback });
    await using sentinel = await startFakeSentinel({ master: node });
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const client = createTestClient(library, resolver, { socket: noTimeout });
    client.on('error', () => {});
    await client.connect();
    await node.refuse();
    node.dropConnections();
    await eventually(() => expect(client.isReady).toBe(false));
    const outcomes = await Promise.allSettled([client.get('key'), client.close()]);
    expect(outcomes.map(({ status }) => status)).toEqual(['rejected', 'fulfilled']);
  });

  test("a pool's close() resolves without a connection, and rejects waiting commands", async () => {
    await using node = await startFakeNode({ host: loopback });
    await using sentinel = await startFakeSentinel({ master: node });
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const pool = createTestPool(library, resolver, { socket: noTimeout });
    await pool.connect();
    await node.refuse();
    node.dropConnections();
    expect(String(await once(pool, 'error'))).toContain('was lost');
    const outcomes = await Promise.allSettled([pool.get('key'), pool.close()]);
    expect(outcomes.map(({ status }) => status)).toEqual(['rejected', 'fulfilled']);
    expect(pool.isOpen).toBe(false);
  });

  test("a pool's close() resolves before the first connection", async () => {
    await using node = await startFakeNode({ host: loopback });
    await using sentinel = await startFakeSentinel({ master: node });
    await node.refuse();
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const pool = createTestPool(library, resolver, { socket: noTimeout });
    const outcomes = await Promise.allSettled([pool.connect(), pool.close()]);
    expect(outcomes.map(({ status }) => status)).toEqual(['rejected', 'fulfilled']);
  });

  test('destroy() in the same tick as connect() leaves no connection', async () => {
    await using node = await startFakeNode();
    await using sentinel = await startFakeSentinel({ master: node });
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const client = createTestClient(library, resolver, { socket });
    const connecting = client.connect();
    client.destroy();
    await expect(connecting).rejects.toThrow('The client is closed');
    expect([client.isOpen, client.isReady]).toEqual([false, false]);
    await client.connect();
    expect(await client.set('key', 'value')).toBe('OK');
    client.destroy();
  });
});

describe.each(libraries)('%s: during an outage', (_, library) => {
  async function startOutage(
    options: object = {},
  ): Promise<{ client: Client; node: FakeNode; events: string[] }> {
    const node = await startFakeNode({ host: loopback });
    const sentinel = await startFakeSentinel({ master: node });
    const resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const client = await createTestClient(library, resolver, { socket, ...options }).connect();
    onTestFinished(async () => {
      client.destroy();
      await Promise.all([resolver.close(), node.close(), sentinel.close()]);
    });
    const events: string[] = [];
    for (const event of ['error', 'reconnecting', 'connect', 'ready'])
      client.on(event, () => events.push(event));
    await node.refuse();
    node.dropConnections();
    await eventually(() => !client.isReady);
    return { client, node, events };
  }

  test('the client reports the loss and the recovery with the usual events', async () => {
    const { client, node, events } = await startOutage();
    await node.accept();
    expect(await client.set('key', 'value')).toBe('OK');
    // node-redis writes queued commands together with its handshake, so their replies can come before `ready`.
    await eventually(() => client.isReady);
    expect(events).toEqual(['error', 'reconnecting', 'connect', 'ready']);
  });

  test('a command that times out is never sent', async () => {
    const { client, node } = await startOutage();
    await expect(
      client
        .withCommandOptions({ timeout: 20 })
        .set('late', '1')
        .catch((error: unknown) => error?.constructor.name),
    ).resolves.toBe('TimeoutError');
    await node.accept();
    await client.set('key', 'value');
    expect([...node.data.keys()]).toEqual(['key']);
  });

  test.each([false, true])(
    'disableOfflineQueue rejects commands until the master is back (readReplicas: %s)',
    async (readReplicas) => {
      const { client, node } = await startOutage({ disableOfflineQueue: true, readReplicas });
      await expect(client.get('key')).rejects.toThrow('The client is offline');
      await node.accept();
      await eventually(() => client.isReady);
      expect(await client.set('key', 'value')).toBe('OK');
    },
  );

  test('reconnectStrategy can give up, with the reason', async () => {
    const calls: number[] = [];
    const reconnectStrategy = (retries: number): number | false => (calls.push(retries) > 2 ? false : 0);
    const { client } = await startOutage({ socket: { connectTimeout: 1000, reconnectStrategy } });
    await expect(client.get('key')).rejects.toMatchObject({ code: 'MASTER_UNREACHABLE' });
    expect([calls.length, client.isOpen]).toEqual([3, false]);
  });

  test.each([false, true])(
    'connect() after destroy() waits for the master (disableOfflineQueue: %s)',
    async (disableOfflineQueue) => {
      const { client, node } = await startOutage({ disableOfflineQueue });
      client.destroy();
      const abandoned = client.connect().catch(String);
      client.destroy();
      const connecting = client.connect();
      await node.accept();
      await connecting;
      expect([await abandoned, await client.set('key', 'value')]).toEqual([
        'Error: The client is closed',
        'OK',
      ]);
    },
  );
});

test.each(libraries)('%s: a second connect() is rejected, and the client stays open', async (_, library) => {
  await using node = await startFakeNode();
  await using sentinel = await startFakeSentinel({ master: node });
  await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
  const client = await createTestClient(library, resolver, { socket }).connect();
  await expect(client.connect()).rejects.toThrow('already opened');
  expect(await client.set('key', 'value')).toBe('OK');
  client.destroy();
});

test.each(libraries)('%s: duplicate() with an address creates a plain client', async (_, library) => {
  await using node = await startFakeNode();
  await using other = await startFakeNode();
  await using sentinel = await startFakeSentinel({ master: node });
  await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
  const client = createTestClient(library, resolver, { socket });
  const { host, port } = other;
  for (const [key, address] of Object.entries({
    socket: { socket: { host, port } },
    url: { url: `redis://${host}:${port}` },
  })) {
    const plain = client.duplicate(address);
    plain.on('error', () => {});
    await plain.connect();
    await plain.set(key, 'there');
    plain.destroy();
  }
  expect([[...other.data.keys()], [...node.data.keys()]]).toEqual([['socket', 'url'], []]);
});

test('a pool connects at once after destroy() has interrupted its connect()', async () => {
  await using node = await startFakeNode();
  await using sentinel = await startFakeSentinel({ master: node });
  await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
  const pool = createTestPool(redis, resolver, { socket: noTimeout }).on('error', () => {});
  onTestFinished(() => pool.destroy());
  const first = pool.connect();
  pool.destroy();
  const outcomes = await Promise.allSettled([first, pool.connect()]);
  expect(outcomes.map(({ status }) => status)).toEqual(['rejected', 'fulfilled']);
  expect(await pool.ping()).toBe('PONG');
});

test('works with `redis` 5.0.0, which exports neither its errors nor createClientPool()', async () => {
  await using node = await startFakeNode();
  await using sentinel = await startFakeSentinel({ master: node });
  await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
  const library = { createClient: redis.createClient, createSentinel: redis.createSentinel };
  const clients = [
    createTestClient(library, resolver),
    createTestPool(library, resolver),
    creators(library).import({ name: 'mymaster', sentinelRootNodes: [sentinel] }),
  ];
  for (const client of clients) {
    await client.connect();
    expect(await client.set('key', 'value')).toBe('OK');
    await client.close();
  }
});

test("rejects an unknown role, such as ioredis' 'slave'", () => {
  const source = { name: 'mymaster', sentinels: [closedAddress] };
  expect(() => createTestClient(redis, source, { role: 'slave' })).toThrow(
    "`role`: expected 'master' or 'replica', got 'slave'",
  );
});

/** The messages with which a client's connect(), its waiting command and a pool's connect() reject. */
async function causes(
  library: Library,
  source: ResolverOptions,
  socketOptions: typeof socket = socket,
): Promise<readonly string[]> {
  await using resolver = createResolver(source);
  const client = createTestClient(library, resolver, { socket: socketOptions });
  const pool = createTestPool(library, resolver, { socket: socketOptions }, { minimum: 2 });
  const outcomes = [
    ...(await Promise.allSettled([client.connect(), client.get('key'), pool.connect()])),
    // A second attempt is not affected by the first.
    ...(await Promise.allSettled([pool.connect()])),
  ];
  expect([client.isOpen, pool.isOpen]).toEqual([false, false]);
  return outcomes.map((outcome) =>
    outcome.status === 'rejected' ? (outcome.reason as Error).message : 'none',
  );
}
