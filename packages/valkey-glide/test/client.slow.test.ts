import { createResolver, type Resolver } from '@switchmaster/core';
import { warningsOf } from '@switchmaster/test-support/warnings';
import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import {
  Batch,
  ClosingError,
  Decoder,
  GlideClient,
  GlideJson,
  type GlideClientConfiguration,
} from '@valkey/valkey-glide';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { createGlideClient, type GlideOptions } from '../src/index.ts';
import './quiet.ts';

let cluster: Cluster;
let resolver: Resolver;
const clients: GlideClient[] = [];

beforeAll(async () => {
  cluster = await startCluster({ replicas: 1 });
  resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
});
afterEach(() => {
  for (const client of clients.splice(0)) client.close();
});
afterAll(async () => {
  await resolver.close();
  await cluster.stop();
});

function connect(
  options: GlideOptions = {},
  source: Parameters<typeof createGlideClient>[0] = resolver,
): GlideClient {
  const client = createGlideClient(source, { requestTimeout: 10_000, masterTimeoutMs: 60_000, ...options });
  clients.push(client);
  return client;
}

async function failOver(): Promise<ClusterNode> {
  const old = await cluster.settled();
  await cluster.failover();
  return await cluster.masterAfter(old);
}

test('it is a GlideClient, with all methods', async () => {
  const client = connect();
  expect(client).toBeInstanceOf(GlideClient);
  expect(await client.set('key', 'value')).toBe('OK');
  expect(await client.get('key', { decoder: Decoder.Bytes })).toEqual(Buffer.from('value'));
  expect(await client.exec(new Batch(false).get('key').strlen('key'), true)).toEqual(['value', 5]);
  expect(client.getStatistics()).toHaveProperty('total_clients');
  await expect(client.lpush('key', ['one'])).rejects.toThrow('WRONGTYPE');
  // Module helpers take the client as an argument. This server does not have the module.
  await expect(GlideJson.get(client, 'key')).rejects.toThrow(/unknown command/i);
});

test('a library can create a second client from its `config`, which also follows the master', async () => {
  const first = connect({ clientName: 'twin' });
  const Class = first.constructor as typeof GlideClient;
  const second = await Class.createClient({ ...(Reflect.get(first, 'config') as GlideClientConfiguration) });
  clients.push(second);
  first.close();
  const master = await failOver();
  expect(await second.set('twin', 'value')).toBe('OK');
  expect([await master.command('GET', 'twin'), await second.clientGetName()]).toEqual(['value', 'twin']);
  expect([Class.name, second instanceof Class]).toEqual(['GlideClient', true]);
});

test('with `readFrom`, reads go to replicas, and scans miss no member', async () => {
  const client = connect({ readFrom: 'preferReplica' });
  await cluster.settled();
  await client.sadd(
    'many',
    Array.from({ length: 2000 }, (_, i) => `member${i}`),
  );
  const role = async (): Promise<unknown> => ((await client.customCommand(['ROLE'])) as unknown[])[0];
  await eventually(async () => expect(await role()).toBe('slave'));
  const found = new Set<unknown>();
  let cursor: string = '0';
  do {
    const [next, page] = (await client.customCommand(['SSCAN', 'many', cursor])) as [string, string[]];
    for (const member of page) found.add(member);
    cursor = next;
  } while (cursor !== '0');
  expect(found.size).toBe(2000);
});

describe('after a failover', () => {
  test('subscriptions and the database are restored, and scans restart', async () => {
    const messages: unknown[] = [];
    const listener = connect({
      pubsubSubscriptions: {
        channelsAndPatterns: { 0: new Set(['first', 'ended']) },
        callback: ({ message }) => messages.push(message),
      },
    });
    const reader = connect();
    await reader.psubscribe(new Set(['sec*']), 10_000);
    await listener.unsubscribe(new Set(['ended']), 10_000);
    const client = connect();
    await client.select(3);
    const members = Array.from({ length: 2000 }, (_, i) => `member${i}`);
    await client.sadd('set', members);
    const [cursor, page] = await client.sscan('set', '0', { count: 100 });
    expect(cursor).not.toBe('0');

    const master = await failOver();

    await master.command('SELECT', '3');
    expect(await client.scard('set')).toBe(2000);
    const found = new Set(page);
    for (let next = cursor; next !== '0';) {
      const [after, more] = await client.sscan('set', next, { count: 100 });
      for (const member of more) found.add(member);
      next = after;
    }
    expect(found.size).toBe(2000);
    await eventually(async () => {
      await client.publish('dropped', 'ended');
      await client.publish('one', 'first');
      expect(messages).toContain('one');
    });
    expect(messages).not.toContain('dropped');
    await client.publish('two', 'second');
    expect(await reader.getPubSubMessage()).toEqual({ message: 'two', channel: 'second', pattern: 'sec*' });
    expect(reader.tryGetPubSubMessage()).toBeNull();
  });

  test('a transaction whose WATCH was sent before it is aborted', async () => {
    const client = connect();
    const write = new Batch(true).set('watched', 'by the transaction');
    await client.watch(['watched']);
    expect(await client.exec(write, true)).toEqual(['OK']);
    await client.watch(['watched']);
    await failOver();
    expect(await client.exec(write, true)).toBeNull();
    expect(await client.exec(write, true)).toEqual(['OK']);
    // The same applies when the connection is lost and the master stays.
    await client.watch(['watched']);
    await (await cluster.master()).command('CLIENT', 'KILL', 'TYPE', 'normal');
    await eventually(() => client.ping());
    expect(await client.exec(write, true)).toBeNull();
  });
});

test('close() rejects pending and later calls at once', async () => {
  const client = connect();
  await client.ping();
  const blocked = client.blpop(['nothing'], 0);
  const message = client.getPubSubMessage();
  client.close('the end');
  const ended = new ClosingError('the end');
  await Promise.all([blocked, message].map((call) => expect(call).rejects.toThrow(ended)));
  await expect(client.get('key')).rejects.toThrow('the client is closed');
  expect(() => client.tryGetPubSubMessage()).toThrow('the client is closed');
  client.close();
  // Plain GLIDE leaves the command blocked on the server, where it would take the next item.
  const master = await cluster.master();
  await eventually(async () => expect(await master.command('CLIENT', 'LIST')).not.toContain('cmd=blpop'));
});

describe('without a resolver', () => {
  test('resolver options are accepted in its place', async () => {
    const { name, sentinels } = cluster;
    const client = connect({}, { name, sentinels });
    expect(await client.ping()).toBe('PONG');
  });

  test('a URL selects a standalone server and its database', async () => {
    const { host, port } = await cluster.master();
    const client = connect({}, `redis://${host}:${port}/2`);
    expect(await client.customCommand(['CLIENT', 'INFO'])).toContain(' db=2 ');
  });
});

test('a resolver option in the second argument causes a warning', () => {
  const options: object = { discoveryTimeoutMs: 5, name: cluster.name };
  expect(warningsOf(() => createGlideClient(resolver, options).close())).toEqual([
    expect.stringMatching(/^`discoveryTimeoutMs` is ignored.*Move it to createResolver/),
  ]);
});

test('invalid options throw synchronously', () => {
  const create = (options: object): void => void createGlideClient(resolver, options);
  expect(() => create({ addresses: [{ host: 'localhost' }] })).toThrow('leave out `addresses`');
  expect(() => create({ masterTimeoutMs: -1 })).toThrow('`masterTimeoutMs`: expected a duration');
  expect(() => createGlideClient({ databaseId: 1 } as never)).toThrow(
    'createGlideClient({ … }, { databaseId })',
  );
  expect(() => create({ repeat: 'yes' })).toThrow('`repeat`: expected true or false');
});
