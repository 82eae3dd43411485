import { loopback } from '@switchmaster/test-support/loopbacks';
import { eventually, startFakeNode, startFakeSentinel, type FakeNode } from '@switchmaster/testing';
import { createClient, TimeoutError } from 'redis';
import { describe, expect, onTestFinished, test } from 'vitest';
import { libraries } from './harness.ts';
import { creators, type Create, type Sentinel } from './sentinels.ts';

const kinds = libraries.flatMap(([version, library]) =>
  (['import', 'preload hook'] as const).map(
    (kind) => [`${version}, ${kind}`, creators(library)[kind]] as const,
  ),
);

/** A connected sentinel object whose master has just become unreachable. */
async function startOutage(
  create: Create,
  options: object = {},
  before?: (sentinel: Sentinel, node: FakeNode) => Promise<void>,
): Promise<[Sentinel, FakeNode]> {
  const node = await startFakeNode({ host: loopback });
  const server = await startFakeSentinel({ master: node });
  const sentinelRootNodes = [{ host: server.host, port: server.port }];
  const sentinel = create({ name: 'mymaster', sentinelRootNodes, ...options }).on('error', () => {});
  onTestFinished(async () => {
    await sentinel.destroy();
    await Promise.all([node, server].map((one) => one[Symbol.asyncDispose]()));
  });
  await sentinel.connect();
  await before?.(sentinel, node);
  await node.refuse();
  node.dropConnections();
  await eventually(() => !sentinel.getMasterNode());
  return [sentinel, node];
}

/** Resolves when node-redis has rejected a command for `node` because it waited longer than `timeout`. */
async function commandTimesOut({ host, port }: FakeNode, timeout: number): Promise<void> {
  const client = createClient({ socket: { host, port, reconnectStrategy: 10 }, commandOptions: { timeout } });
  const connecting = client
    .on('error', () => {})
    .connect()
    .catch(() => {});
  try {
    await expect(client.ping()).rejects.toThrow(TimeoutError);
  } finally {
    client.destroy();
    await connecting;
  }
}

describe.each(kinds)('%s: during an outage', (_, create) => {
  test.each(['destroy', 'close'] as const)('connect() after %s() waits for the master', async (end) => {
    const [sentinel, node] = await startOutage(create);
    const waiting = sentinel.get('key').catch(() => 'rejected');
    await sentinel[end]();
    const abandoned = sentinel.connect().catch(() => 'rejected');
    await sentinel[end]();
    const connecting = sentinel.connect();
    await node.accept();
    await connecting;
    expect([await waiting, await abandoned]).toEqual(['rejected', 'rejected']);
    expect(await sentinel.set('key', 'value')).toBe('OK');
  });

  test('a first subscribe() and use() fail with the reason, and later ones work', async () => {
    const [sentinel, node] = await startOutage(create, { maxCommandRediscovers: 0 });
    const callAll = (): Promise<unknown>[] => [
      sentinel.subscribe('news', () => {}),
      sentinel.use((lease) => lease.set('key', 'value')),
      sentinel.get('key'),
    ];
    for (const outcome of await Promise.allSettled(callAll()))
      expect(outcome).toMatchObject({ reason: { code: 'MASTER_UNREACHABLE' } });
    await node.accept();
    await eventually(() => Promise.all(callAll()));
    await sentinel.close();
    expect(sentinel.isOpen).toBe(false);
  });

  test('commands wait despite disableOfflineQueue', async () => {
    const options = { nodeClientOptions: { disableOfflineQueue: true } };
    const [sentinel, node] = await startOutage(create, options);
    const calls = [sentinel.subscribe('news', () => {}), sentinel.set('key', 'value')];
    await node.accept();
    expect(await Promise.all(calls)).toEqual([undefined, 'OK']);
  });

  test('a command in flight waits for the master, beyond its timeout and until its abort signal', async () => {
    const abort = new AbortController();
    const calls: Promise<unknown>[] = [];
    const [sentinel, node] = await startOutage(create, {}, async (connected, server) => {
      server.hang('SET');
      calls.push(connected.withCommandOptions({ timeout: 500 }).set('key', 'value'));
      calls.push(
        connected.sendCommand(false, ['SET', 'other', '1'], { abortSignal: abort.signal }).catch(String),
      );
      await eventually(() => server.received.some(({ args }) => args[0] === 'SET'));
    });
    abort.abort();
    expect(await calls[1]).toMatch(/abort/i);
    await commandTimesOut(node, 500);
    node.resume();
    await node.accept();
    expect([await calls[0], sentinel.isReady]).toEqual(['OK', true]);
  });

  test('close() rejects a call that waits for a lease', async () => {
    const [sentinel] = await startOutage(create);
    await sentinel.acquire();
    const outcomes = await Promise.allSettled([sentinel.acquire(), sentinel.close()]);
    expect(outcomes.map(({ status }) => status)).toEqual(['rejected', 'fulfilled']);
  });
});
