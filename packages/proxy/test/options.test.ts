import { connect as connectTo } from 'node:net';
import { once } from 'node:events';
import { mkdtemp, rm, stat } from 'node:fs/promises';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  connectRedis,
  eventually,
  selfSignedCertificate,
  startCluster,
  type Cluster,
  type ClusterNode,
} from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { Proxy, ProxyOptions } from '../src/index.ts';
import { portOf, startProxy } from './support.ts';

let cluster: Cluster;
let master: ClusterNode;
let replica: ClusterNode;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 60_000 });
  master = await cluster.settled();
  [replica] = (await cluster.replicas()) as [ClusterNode];
});
afterAll(() => cluster.stop());

async function startTestProxy(options: Partial<ProxyOptions>): Promise<Proxy> {
  const proxy = await startProxy(cluster, options);
  onTestFinished(() => proxy.close({ graceMs: 0 }));
  await proxy.resolver.master();
  return proxy;
}

/** Returns a socket whose PING has been answered. */
async function connectSocket(proxy: Proxy): Promise<Socket> {
  const socket = connect(portOf(proxy.address)).on('error', () => {});
  onTestFinished(() => void socket.destroy());
  socket.write('PING\r\n');
  await once(socket, 'data');
  return socket;
}

async function getCount(node: ClusterNode): Promise<number> {
  const stats = (await node.command('INFO', 'commandstats')) as string;
  return Number(/cmdstat_get:calls=(\d+)/.exec(stats)?.[1] ?? 0);
}

describe('with `durable`', () => {
  it('a write is acknowledged once the replica has it', async () => {
    const proxy = await startTestProxy({ durable: { replicas: 'all', timeoutMs: 10_000 } });
    using client = await connectRedis(portOf(proxy.address));
    expect(await client.command('SET', 'confirmed', 1)).toBe('OK');
    expect(await replica.command('GET', 'confirmed')).toBe('1');
  });

  it('a pop whose timeout has expired during the check of the replicas takes no item', async () => {
    const proxy = await startTestProxy({ durable: true });
    using client = await connectRedis(portOf(proxy.address));
    await cluster.freeze(replica);
    onTestFinished(() => cluster.thaw(replica));
    await master.command('CONFIG', 'RESETSTAT');
    const popped = client.command('BLPOP', 'abandoned', 0.01);
    // The second WAIT follows one of 100 ms.
    await eventually(async () =>
      expect(await master.command('INFO', 'commandstats')).toMatch(/cmdstat_wait:calls=2/),
    );
    await master.command('RPUSH', 'abandoned', 'item');
    await cluster.thaw(replica);
    expect([await popped, await master.command('LLEN', 'abandoned')]).toEqual([null, 1]);
  });

  it('a write that no replica confirms gets IN_DOUBT, and the connection stays usable', async () => {
    const proxy = await startTestProxy({ durable: { timeoutMs: 50 } });
    using client = await connectRedis(portOf(proxy.address));
    await eventually(() => client.command('SET', 'unconfirmed', 0));
    await cluster.freeze(replica);
    onTestFinished(() => cluster.thaw(replica));
    await expect(client.command('SET', 'unconfirmed', 1)).rejects.toThrow(/^IN_DOUBT/);
    // This one does not run, but the client may be resending a write that has.
    await expect(client.command('SET', 'unconfirmed', 2)).rejects.toThrow(/^IN_DOUBT/);
    expect(await client.command('GET', 'unconfirmed')).toBe('1');
  });
});

it("with `readReplicas`, reads go to a replica, and to the master after the client's own write", async () => {
  const proxy = await startTestProxy({ readReplicas: { afterWriteMs: 60_000 } });
  using client = await connectRedis(portOf(proxy.address));
  await eventually(async () => {
    const before = await getCount(replica);
    await client.command('GET', 'key');
    expect(await getCount(replica)).toBe(before + 1);
  });
  const before = await getCount(master);
  await client.command('SET', 'key', 'mine');
  expect(await client.command('GET', 'key')).toBe('mine');
  expect(await getCount(master)).toBe(before + 1);
});

it('`socketMode` sets the permissions of the Unix sockets', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'proxy-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const [listen, replicas] = [join(folder, 'master'), join(folder, 'replicas')];
  await startTestProxy({ listen, replicas, socketMode: 0o660 });
  for (const path of [listen, replicas]) expect((await stat(path)).mode & 0o777).toBe(0o660);
  await expect(startProxy(cluster, { listen, socketMode: 660 })).rejects.toThrow('such as 0o660');
  await expect(startProxy(cluster, { socketMode: 0o660 })).rejects.toThrow('needs the path of a Unix socket');
});

it('setSecureContext() serves a renewed certificate, and keeps connected clients', async () => {
  const [first, renewed] = [selfSignedCertificate(), selfSignedCertificate()];
  const proxy = await startTestProxy({ replicas: 0, tls: { key: first.key, cert: first.cert } });
  expect(() => proxy.setSecureContext({ cert: renewed.cert })).toThrow('`tls` expects');
  using connected = await connectRedis({ ...portOf(proxy.address), ca: first.cert });
  proxy.setSecureContext({ key: renewed.key, cert: renewed.cert });
  for (const address of [proxy.address, proxy.replicas]) {
    using client = await connectRedis({ ...portOf(address), ca: renewed.cert });
    expect(await client.command('PING')).toBe('PONG');
  }
  expect(await connected.command('PING')).toBe('PONG');
});

it('a new client can kill a busy script', async () => {
  const proxy = await startTestProxy({});
  await master.command('CONFIG', 'SET', 'lua-time-limit', '10');
  onTestFinished(async () => void (await master.command('CONFIG', 'SET', 'lua-time-limit', '5000')));
  using application = await connectRedis({ ...portOf(proxy.address), timeoutMs: 60_000 });
  const script = application.command('EVAL', 'while true do end', 0).catch(String);
  await eventually(() => expect(master.command('PING')).rejects.toThrow('BUSY'));
  proxy.resolver.suspect(master);
  await eventually(() => expect(proxy.resolver.topology.verified).toBe(false));
  using operator = await connectRedis(portOf(proxy.address));
  expect(await operator.command('SCRIPT', 'KILL')).toBe('OK');
  expect(await script).toMatch(/killed/i);
});

describe('`maxHeldBytes`', () => {
  const maxHeldBytes = 1024 * 1024;

  it('limits the incomplete commands of all clients together', async () => {
    const proxy = await startTestProxy({ maxHeldBytes });
    const sockets = await Promise.all(Array.from({ length: 20 }, () => connectSocket(proxy)));
    const incomplete = `*3\r\n$3\r\nSET\r\n$1\r\na\r\n$600000\r\n${'x'.repeat(500_000)}`;
    for (const socket of sockets) socket.write(incomplete);
    await eventually(() => expect(proxy.stats.refused).toBeGreaterThanOrEqual(17));
    expect(proxy.stats.heldBytes).toBeLessThanOrEqual(maxHeldBytes + incomplete.length);
  });

  it('serves other clients while one command exceeds the limit', async () => {
    const proxy = await startTestProxy({ maxHeldBytes });
    const uploader = await connectSocket(proxy);
    uploader.write('PING\r\n');
    await eventually(() => expect(proxy.stats.commands).toBe(1));
    uploader.write(`*3\r\n$3\r\nSET\r\n$1\r\na\r\n$4000000\r\n${'x'.repeat(3_000_000)}`);
    await eventually(() => expect(proxy.stats.heldBytes).toBeGreaterThan(3_000_000));
    const other = connectTo(portOf(proxy.address)).end('PING\r\n');
    expect(String((await once(other, 'data'))[0])).toBe('+PONG\r\n');
  });

  it('closes a client that keeps sending scripts without reading the replies', async () => {
    const proxy = await startTestProxy({ maxHeldBytes });
    const sha = (await master.command('SCRIPT', 'LOAD', "return string.rep('x', 10000)")) as string;
    const socket = (await connectSocket(proxy)).pause();
    const batch = Buffer.from(
      `*4\r\n$7\r\nEVALSHA\r\n$40\r\n${sha}\r\n$1\r\n0\r\n$10000\r\n${'y'.repeat(10_000)}\r\n`.repeat(100),
    );
    for (let sent = 0; sent < 64 && proxy.stats.refused === 0; sent++)
      await new Promise((resolve) => void socket.write(batch, resolve));
    await eventually(() => expect(proxy.stats).toMatchObject({ refused: 1, heldBytes: 0 }));
    using other = await connectRedis(portOf(proxy.address));
    expect(await other.command('PING')).toBe('PONG');
  });
});
