import assert from 'node:assert/strict';
import { once } from 'node:events';
import net from 'node:net';
import { createResolver, type Resolver, type ResolverOptions } from '@switchmaster/core';
import { closedAddress } from '@switchmaster/test-support/closed-port';
import { expectLossless, retryIfRejected } from '@switchmaster/test-support/rejected-writes';
import { clientsForLevel } from '@switchmaster/test-support/test-level';
import { isRedis7OrLater } from '@switchmaster/test-support/server-version';
import {
  eventually,
  selfSignedCertificate,
  startCluster,
  until,
  type Cluster,
  type ClusterNode,
} from '@switchmaster/testing';
import * as redis from 'redis';
import { afterEach, beforeEach, describe, it, onTestFinished, vi } from 'vitest';
import { createTestClient, createTestPool, libraries, report, type Client } from './harness.ts';

describe.each(clientsForLevel(libraries))('%s', (_, library) => {
  let cluster: Cluster;
  let resolver: Resolver;
  const clients: Client[] = [];

  beforeEach(async () => {
    cluster = await startCluster({ replicas: 1, nodeConfig: { 'repl-diskless-sync': 'no' } });
    resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  });
  afterEach(async () => {
    for (const client of clients.splice(0)) if (client.isOpen) client.destroy();
    await resolver.close();
    await cluster.stop();
  });

  const connect = async (
    options: object = {},
    source: Resolver | ResolverOptions = resolver,
  ): Promise<Client> => {
    const client = createTestClient(library, source, options);
    clients.push(client);
    await client.connect();
    return client;
  };
  const failOver = async (): Promise<ClusterNode> => {
    const old = await cluster.settled();
    await cluster.failover();
    return cluster.masterAfter(old);
  };

  it("uses the database of the resolver's URL unless `database` is set", async () => {
    const at = cluster.sentinels.map(({ host, port }) => `${host}:${port}`).join();
    const source = { sentinels: `redis+sentinel://${at}/${cluster.name}/3` };
    await (await connect({}, source)).set('key', 'three');
    await (await connect({ database: 0 }, source)).set('key', 'none');
    const keyspace = await (await cluster.master()).command('INFO', 'keyspace');
    assert.match(keyspace as string, /db0:keys=1,[^]*db3:keys=1,/);
  });

  it('views, scripts, iterators and the legacy API work across a failover', async () => {
    const script = redis.defineScript({
      NUMBER_OF_KEYS: 1,
      SCRIPT: "return redis.call('INCRBY', KEYS[1], ARGV[1])",
      parseCommand: (parser, key: string, by: number) => {
        parser.pushKey(key);
        parser.push(String(by));
      },
      transformReply: (reply: unknown) => Number(reply),
    });
    const client = (await connect({ scripts: { add: script } })) as Client & {
      add(key: string, by: number): Promise<number>;
    };
    const buffers = client.withTypeMapping({ [redis.RESP_TYPES.BLOB_STRING]: Buffer });
    const legacy = client.legacy();
    await client.mSet(Array.from({ length: 500 }, (__, i): [string, string] => [`key:${i}`, String(i)]));
    const scan = client.scanIterator({ MATCH: 'key:*', COUNT: 20 });
    const seen = new Set<string>();
    const take = async (enough: number): Promise<void> => {
      for (let step = await scan.next(); !step.done; step = await scan.next()) {
        for (const key of step.value) seen.add(key);
        if (seen.size >= enough) return;
      }
    };
    await take(100);
    assert.equal(await client.add('sum', 2), 2);
    await failOver();
    assert.equal(await client.add('sum', 3), 5, 'the script runs on the new master');
    assert.deepEqual(await buffers.get('key:1'), Buffer.from('1'));
    assert.equal(
      await new Promise((resolve) => legacy.get('key:2', (__: unknown, reply: unknown) => resolve(reply))),
      '2',
    );
    await take(Infinity);
    assert.equal(seen.size, 500, 'the scan misses no key');
  });

  it('a failover after WATCH fails the transaction, and the next one runs', async () => {
    const client = await connect();
    await client.set('balance', '1');
    await client.watch('balance');
    const value = Number(await client.get('balance'));
    const { port } = await failOver();
    await eventually(() => resolver.topology.master?.port === port && client.isReady);
    await assert.rejects(
      client
        .multi()
        .set('balance', String(value + 1))
        .exec(),
      /watch/i,
    );
    assert.equal(await client.get('balance'), '1');
    await client.watch('balance');
    assert.deepEqual(await client.multi().incr('balance').exec(), [2]);
  });

  it('an abort signal cancels a command that waits for a master', async () => {
    const client = await connect();
    await cluster.kill(await cluster.master());
    await eventually(() => !client.isReady);
    const controller = new AbortController();
    const aborted = client.withAbortSignal(controller.signal).incr('counter');
    const kept = client.incr('counter');
    controller.abort();
    await assert.rejects(aborted, /abort/i);
    assert.equal(await kept, 1);
  });

  it('channel, pattern and sharded subscriptions survive a failover', async ({ skip }) => {
    skip(!isRedis7OrLater, 'Sharded pub/sub needs Redis 7.0.');
    const client = await connect();
    const subscriber = await client.duplicate().connect();
    clients.push(subscriber);
    const received: string[] = [];
    const listener =
      (kind: string) =>
      (message: string): void =>
        void received.push(`${kind} ${message}`);
    await subscriber.subscribe('news', listener('plain'));
    await subscriber.pSubscribe('ne*', listener('pattern'));
    await subscriber.sSubscribe('shard', listener('sharded'));
    for (const round of ['before', 'after']) {
      await eventually(async () => {
        await client.publish('news', round);
        await client.sPublish('shard', round);
        for (const kind of ['plain', 'pattern', 'sharded'])
          assert.ok(received.includes(`${kind} ${round}`), kind);
      });
      if (round === 'before') await failOver();
    }
  });

  it('a crash rejects in-flight commands, and queued commands run once', async () => {
    const client = await connect();
    const blocked = client.blPop('list', 0);
    blocked.catch(() => {});
    await client
      .duplicate()
      .connect()
      .then((other) => other.ping().then(() => other.destroy()));
    await cluster.kill(await cluster.master());
    await assert.rejects(blocked, { code: 'IN_DOUBT', message: /connection was lost/ });
    assert.deepEqual(
      await Promise.all(Array.from({ length: 20 }, () => client.incr('counter'))),
      Array.from({ length: 20 }, (__, i) => i + 1),
    );
  });

  it('leaves a master that was demoted without a sentinel event', async () => {
    const client = await connect();
    await client.set('key', 'value');
    const [old, [successor]] = [await cluster.master(), await cluster.replicas()];
    assert.ok(successor);
    await eventually(async () => assert.equal(await successor.command('GET', 'key'), 'value'));
    await successor.command('REPLICAOF', 'NO', 'ONE');
    const moves: string[] = [];
    resolver.on('switch', ({ reason }) => moves.push(reason));
    const at = performance.now();
    await old.command('REPLICAOF', successor.host, successor.port);
    const writes = async (): Promise<void> => void (await client.set('key', 'new'));
    await eventually(writes, { intervalMs: 5 });
    // A client that had waited for the sentinels would report another reason.
    assert.deepEqual(moves, ['demotion']);
    report({ library: _, movedAfterMs: Math.round(performance.now() - at) });
    assert.equal(await successor.command('GET', 'key'), 'new');
  });

  it('a planned failover does not reject, lose or repeat slow commands', () =>
    retryIfRejected(async () => {
      // On a busy machine, the first script blocks the master for seconds. That must not start a failover.
      for (const sentinel of cluster.sentinelHandles)
        await sentinel.command('SENTINEL', 'SET', cluster.name, 'down-after-milliseconds', 60_000);
      const client = await connect();
      const spin = async (loops: number): Promise<void> =>
        void (await client.eval(spinScript, { keys: ['counter'], arguments: [String(loops)] }));
      const began = performance.now();
      await spin(1_000_000);
      const slow = Math.ceil((1_000_000 * slowMs) / (performance.now() - began));
      await client.set('counter', 0);
      const counts = { acked: 0, failed: 0 };
      const load = { on: true };
      const worker = async (): Promise<void> => {
        while (load.on)
          await spin(slow).then(
            () => counts.acked++,
            () => counts.failed++,
          );
      };
      const working = worker();
      await until(() => counts.acked >= 5);
      const master = await failOver();
      const before = counts.acked;
      await until(() => counts.acked >= before + 5);
      load.on = false;
      await working;
      const counter = Number(await master.command('GET', 'counter'));
      expectLossless({ lost: Math.max(0, counts.acked - counter), failed: counts.failed });
      assert.equal(counter, counts.acked);
    }));

  it('a pool loses and fails no write in a planned failover', () =>
    retryIfRejected(async () => {
      const pool = createTestPool(library, resolver, {}, { minimum: 2, maximum: 5 });
      pool.on('error', () => {});
      await pool.connect();
      let failed = 0;
      let acked = 0;
      const load = { on: true };
      const worker = async (): Promise<void> => {
        while (load.on)
          await pool.incr('counter').then(
            () => acked++,
            () => failed++,
          );
      };
      await pool.set('counter', 0);
      const workers = Array.from({ length: 5 }, worker);
      await until(() => acked > 200);
      const master = await failOver();
      const before = acked;
      await until(() => acked > before + 200);
      load.on = false;
      await Promise.all(workers);
      pool.destroy();
      const counter = Number(await master.command('GET', 'counter'));
      expectLossless({ lost: Math.max(0, acked - counter), failed });
      assert.equal(counter, acked);
    }));

  it('a pool from client.createPool() follows the master', async () => {
    const client = await connect();
    const pool = client.createPool({ minimum: 1 });
    pool.on('error', () => {});
    await pool.connect();
    await pool.set('key', 'value');
    client.destroy();
    const master = await failOver();
    await pool.set('key', 'new');
    assert.equal(await master.command('GET', 'key'), 'new');
    pool.destroy();
  });

  it('close() resolves during a hold', async () => {
    const client = await connect();
    const held = once(resolverEvents(resolver), 'hold');
    const failing = failOver();
    await held;
    const late = client.set('key', 'late');
    late.catch(() => {});
    await client.close();
    assert.equal(client.isOpen, false);
    await Promise.allSettled([late]);
    await failing;
  });

  it('a resolver that the client created closes with the client', async () => {
    const client = await connect({}, { name: cluster.name, sentinels: cluster.sentinels });
    await client.set('key', 'value');
    await resolver.close();
    await client.close();
    const connections = async (): Promise<number> => {
      const list = await cluster.sentinelHandles[0]?.command('CLIENT', 'LIST');
      assert.ok(typeof list === 'string');
      return list.split('\n').filter((line) => line !== '' && !/ name=sentinel-| cmd=client/.test(line))
        .length;
    };
    await eventually(async () => assert.equal(await connections(), 0));
    await client.connect();
    assert.equal(await client.get('key'), 'value', 'connect() creates a new resolver');
  });

  it("the client's own resolver uses the client's password", async () => {
    await cluster.stop();
    cluster = await startCluster({ replicas: 0, sentinels: 1, nodePassword: 'secret' });
    const source = { name: cluster.name, sentinels: cluster.sentinels };
    const client = await connect({ password: 'secret' }, source);
    assert.equal(await client.set('key', 'value'), 'OK');
    // Conversely, the resolver's password authenticates the client.
    const other = await connect({}, { ...source, node: { password: 'secret' } });
    assert.equal(await other.get('key'), 'value');
  });

  it('TLS is checked against the name of each node', async () => {
    await cluster.stop();
    const tls = selfSignedCertificate();
    cluster = await startCluster({ replicas: 1, tls, nodeConfig: { 'repl-diskless-sync': 'no' } });
    const checked = { tls: { ca: tls.ca } };
    const source = { name: cluster.name, sentinels: cluster.sentinels, sentinel: checked, node: checked };
    const client = await connect({}, source);
    await client.set('key', 'value');
    const master = await failOver();
    await client.set('key', 'new');
    assert.equal(await master.command('GET', 'key'), 'new');
    const named = { tls: { ca: tls.ca, servername: 'elsewhere.example' } };
    const refused = createTestClient(
      library,
      { ...source, node: named },
      { socket: { connectTimeout: 2000, reconnectStrategy: false } },
    );
    await assert.rejects(
      refused.connect(),
      /elsewhere\.example|TIMED_OUT|MASTER_UNREACHABLE|cannot be reached/,
    );
    if (refused.isOpen) refused.destroy();
  });

  it('socketTimeout closes an idle connection, and the client reconnects', async () => {
    const client = await connect({ socket: { socketTimeout: 1000 } });
    const id = await client.sendCommand(['CLIENT', 'ID']);
    const [error] = (await once(client, 'error')) as Error[];
    assert.match(String(error), /timeout/i);
    await once(client, 'ready');
    assert.notEqual(await client.sendCommand(['CLIENT', 'ID']), id);
  });

  it('connect() reports why there is no master', async () => {
    const socket = { connectTimeout: 200, reconnectStrategy: false };
    const client = createTestClient(library, { name: 'mymaster', sentinels: [closedAddress] }, { socket });
    await assert.rejects(client.connect(), { code: 'SENTINELS_UNREACHABLE' });
  });

  it('connect() times out if Node.js does not pass on the stream option `construct`', async () => {
    const { createConnection } = net;
    const spy = vi.spyOn(net, 'createConnection').mockImplementation((options: unknown) => {
      Reflect.deleteProperty(options as object, 'construct');
      return createConnection(options as net.NetConnectOpts);
    });
    onTestFinished(() => spy.mockRestore());
    const socket = { connectTimeout: 200, reconnectStrategy: false };
    await assert.rejects(connect({ socket }), /timeout/i);
  });

  it('rejects options that set an address', () => {
    for (const options of [{ url: 'redis://h' }, { socket: { host: 'h' } }, { socket: { tls: true } }]) {
      assert.throws(() => createTestClient(library, resolver, options), { code: 'INVALID_OPTION' });
    }
  });
});

/** Longer than the usual hold, and shorter than the minimum time from a replica's selection to its promotion. */
const slowMs = 20;
const spinScript = `local i = 0 while i < tonumber(ARGV[1]) do i = i + 1 end return redis.call('INCR', KEYS[1])`;

function resolverEvents(resolver: Resolver): EventTarget {
  const target = new EventTarget();
  resolver.on('hold', () => target.dispatchEvent(new Event('hold')));
  return target;
}
