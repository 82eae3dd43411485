import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { closedAddress } from '@switchmaster/test-support/closed-port';
import {
  type Cluster,
  connectRedis,
  type RedisClient,
  retryOnStall,
  selfSignedCertificate,
  startCluster,
  until,
} from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createProxy } from '../src/index.ts';
import { connectAll, portOf, startProxy } from './support.ts';

describe('the proxy', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster({ replicas: 1, sentinels: 1 });
  });
  afterAll(() => cluster.stop());

  it('passes large values unchanged in both directions', async () => {
    await using proxy = await startProxy(cluster);
    const [client] = await connectAll(proxy, 1);
    const value = 'x\r\n$5\r\n'.repeat(400_000);
    await client?.command('SET', 'huge', value);
    expect((await client?.command('GET', 'huge')) === value).toBe(true);
    expect(await (await cluster.master()).command('STRLEN', 'huge')).toBe(value.length);
    client?.close();
  });

  it('listens on a Unix socket, unless another server is using it', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'switchmaster-'));
    const path = join(folder, 'redis.sock');
    const before = createServer().listen(path);
    await once(before, 'listening');
    await expect(startProxy(cluster, { listen: path })).rejects.toThrow('EADDRINUSE');
    before.close();
    await using proxy = await startProxy(cluster, { listen: path });
    expect([proxy.address, await exchange(connect(path), 'PING\r\n')]).toEqual([{ path }, '+PONG\r\n']);
    await rm(folder, { recursive: true });
  });

  it('delivers pending replies when the client or the proxy closes', async () => {
    const proxy = await startProxy(cluster);
    const socket = connect(portOf(proxy.address));
    expect(await exchange(socket.end('SET a 1\r\nGET a\r\n'), '')).toBe('+OK\r\n$1\r\n1\r\n');
    const [client, idle] = await connectAll(proxy, 2);
    await client?.command('DEL', 'list');
    const slow = client?.command('EVAL', "for i = 1, 3000000 do end return 'done'", 0);
    await until(() => proxy.stats.commands >= 4, { what: 'the command to be sent' });
    await proxy.close();
    expect([await slow, idle?.open]).toEqual(['done', false]);
  });

  it('serves health checks and metrics', async () => {
    await using proxy = await startProxy(cluster, { status: 0 });
    await proxy.resolver.master();
    const get = async (path: string): Promise<string> => {
      const response = await fetch(`http://127.0.0.1:${portOf(proxy.status).port}${path}`);
      return `${response.status} ${await response.text()}`;
    };
    expect([await get('/livez'), await get('/readyz')]).toEqual(['200 ok\n', '200 ok\n']);
    expect(await get('/metrics')).toMatch(/^switchmaster_proxy_clients 0$/m);
    expect(await get('/')).toMatch(/^404/);
  });

  it('rejects clients beyond maxClients', async () => {
    await using proxy = await startProxy(cluster, { maxClients: 1 });
    const [client] = await connectAll(proxy, 1);
    expect(await exchange(connect(portOf(proxy.address)), '')).toBe('-ERR max number of clients reached\r\n');
    client?.close();
  });

  it.each([
    ['an argument', '*2\r\n$4\r\nECHO\r\n$600000000\r\n', 'Protocol error: invalid bulk length'],
    [
      'a command',
      '*100000000\r\n$4\r\nMSET\r\n$500000000\r\n',
      'switchmaster: The command is larger than 1 GiB.',
    ],
  ])('refuses %s that is too large when its length is announced', async (_, start, error) => {
    await using proxy = await startProxy(cluster);
    expect(await exchange(connect(portOf(proxy.address)), start)).toBe(`-ERR ${error}\r\n`);
  });
});

it('without a master, the error names the reason, or maxHeldBytes if that is exceeded', async () => {
  const unreachable = { name: 'mymaster', sentinels: [closedAddress] };
  await using proxy = await createProxy(unreachable, { listen: 0, waitMs: 50, maxHeldBytes: 1000 });
  const address = portOf(proxy.address);
  expect(await exchange(connect(address), 'PING\r\n')).toMatch(
    new RegExp(`^-ERR switchmaster: .*${closedAddress}`),
  );
  expect(await exchange(connect(address), `SET a ${'x'.repeat(1000)}\r\n`)).toContain('(maxHeldBytes)');
  expect(proxy.stats).toMatchObject({ refused: 2, heldBytes: 0 });
});

it('clients authenticate themselves, with TLS on both sides, and keep their identity after a failover', () =>
  retryIfClosed(async () => {
    const { key, cert } = selfSignedCertificate();
    const nodePassword = 'secret';
    await using cluster = await startCluster({ nodePassword, tls: { key, cert, ca: cert } });
    const tls = { ca: cert, checkServerIdentity: () => undefined };
    const sentinels = cluster.sentinels.map(({ host, port }) => `${host}:${port}`).join(',');
    const source = {
      sentinels: `redis+sentinel://:${nodePassword}@${sentinels}/${cluster.name}`,
      sentinel: { tls },
      node: { tls },
    };
    await using proxy = await createProxy(source, { listen: 0, replicas: 0, tls: { key, cert } });
    await using lending = await createProxy(source, { listen: 0, lendCredentials: true });
    const address = { ...portOf(proxy.address), ca: cert };
    using anonymous = await connectRedis(address);
    using trusted = await connectRedis(portOf(lending.address));
    using client = await connectRedis({ ...address, password: nodePassword });
    await expect(anonymous.command('GET', 'a')).rejects.toThrow('NOAUTH');
    await trusted.command('SET', 'a', 1);
    await client.command('CLIENT', 'SETNAME', 'me');

    const old = await cluster.master();
    await cluster.failover();
    const master = await cluster.masterAfter(old);
    expect.soft(await master.command('GET', 'a')).toBe('1');
    for (const one of [trusted, client])
      await until(
        async () =>
          !one.open || ((await one.command('INFO', 'server')) as string).includes(`tcp_port:${master.port}`),
      );
    await expect(anonymous.command('GET', 'a')).rejects.toThrow('NOAUTH');
    expect([await trusted.command('GET', 'a'), await client.command('GET', 'a')]).toEqual(['1', '1']);
    expect(await client.command('CLIENT', 'GETNAME')).toBe('me');
  }));

it('a crash closes the connections, and new ones wait for the new master', async () => {
  await using cluster = await startCluster({ replicas: 1 });
  await using proxy = await startProxy(cluster);
  const [idle, busy] = (await connectAll(proxy, 2)) as [RedisClient, RedisClient];
  await idle.command('SET', 'a', 1);
  const lost = busy.command('BLPOP', 'list', 0).catch(String);
  await until(() => proxy.stats.commands === 2, { what: 'the command to be sent' });
  await cluster.kill(await cluster.master());
  expect(await lost).toContain('closed the connection');
  await until(() => !idle.open, { what: 'the other client to be closed' });
  const [next] = await connectAll(proxy, 1);
  expect([await next?.command('GET', 'a'), proxy.stats.cut]).toEqual(['1', 1]);
  next?.close();
});

/** After an event-loop stall, the proxy closes a client if it cannot prove that the new master has its last write. */
function retryIfClosed(run: () => Promise<void>): Promise<void> {
  return retryOnStall(run, { shouldRetry: (error) => String(error).includes('closed the connection') });
}

/** Sends `text`. Returns the first chunk of a successful reply, or else everything until the proxy closes the socket. */
async function exchange(socket: ReturnType<typeof connect>, text: string): Promise<string> {
  if (text) socket.write(text);
  let received = '';
  socket.on('data', (chunk: Buffer) => {
    received += chunk.toString();
    if (text && !received.startsWith('-')) socket.destroy();
  });
  await once(socket, 'close');
  return received;
}
