import type { LookupFunction, Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { closedAddress } from '@switchmaster/test-support/closed-port';
import {
  type Cluster,
  eventually,
  selfSignedCertificate,
  startCluster,
  startFakeNode,
} from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createSentinelSet } from '../../src/index.ts';
import { createServers } from '../../src/adapter/servers.ts';
import { ReplyError } from '../../src/wire/resp/reply.ts';
import { at, assertNoLeaks, startServer, within } from '../support/index.ts';

assertNoLeaks();

const tls = selfSignedCertificate();
const shortCommandTimeout = { connectTimeoutMs: 20_000, commandTimeoutMs: 50 };
let cluster: Cluster;

beforeAll(async () => {
  cluster = await startCluster({ tls, nodePassword: 'secret', sentinelPassword: 'other' });
});
afterAll(() => cluster.stop());

function serversOf({ name, sentinels }: Cluster): ReturnType<typeof createServers> {
  const trusted = { ca: tls.ca };
  return createServers({
    ...{ name, sentinels, sentinel: { password: 'other', tls: trusted } },
    node: { password: 'secret', tls: trusted },
  });
}

describe('a connection to one server', () => {
  it('queries sentinels and nodes with their respective credentials', async () => {
    const servers = serversOf(cluster);
    using sentinel = await servers.connect('sentinel', at(servers.sentinels, 0));
    expect(await sentinel.request('SENTINEL', 'CKQUORUM', servers.name)).toMatch(/^OK 3 usable/);
    using node = await servers.connect('node', at(cluster.nodes, 0));
    expect(await node.request('CONFIG', 'GET', 'appendonly')).toEqual(['appendonly', 'no']);
    expect(node.certificate?.subjectaltname).toContain('127.0.0.1');
  });

  it('throws an error reply and stays usable', async () => {
    const servers = serversOf(cluster);
    using node = await servers.connect('node', at(cluster.nodes, 0));
    await expect(node.request('NONSENSE')).rejects.toBeInstanceOf(ReplyError);
    expect(await node.request('PING')).toBe('PONG');
  });

  it('receives published messages', async () => {
    const servers = serversOf(cluster);
    using listener = await servers.connect('node', at(cluster.nodes, 0));
    using publisher = await servers.connect('node', at(cluster.nodes, 0));
    const received: string[] = [];
    await listener.subscribe(['news'], (channel, payload) => received.push(`${channel}: ${payload}`));
    await publisher.request('PUBLISH', 'news', 'good');
    await eventually(() => expect(received).toEqual(['news: good']));
  });

  it('reports when it closes, and does not reconnect', async () => {
    await using node = await startFakeNode();
    const servers = createServers({ name: 'm', sentinels: ['s1'] });
    using connection = await servers.connect('node', node);
    const gone = new Promise((resolve) => connection.onClose(resolve));
    node.dropConnections();
    await gone;
    await expect(connection.request('PING')).rejects.toMatchObject({ code: 'MASTER_UNREACHABLE' });
  });

  it('respects the timeouts', async () => {
    await using node = await startFakeNode();
    const servers = createServers({ name: 'm', sentinels: ['s1'], commandTimeoutMs: 50 });
    using connection = await servers.connect('node', node, within(20_000));
    node.hang();
    await expect(connection.request('PING')).rejects.toMatchObject({ code: 'TIMED_OUT' });
  });
});

it('createServers() rejects a sentinel set', async () => {
  await using sentinels = createSentinelSet({ sentinels: [closedAddress] });
  expect(() => createServers({ name: 'm', sentinels })).toThrow('`sentinels`: expected addresses or a URL');
});

it.each(['sentinel', 'node'] as const)(
  'a connection to a %s is reset after a timeout, so that the command is not retransmitted',
  async (kind) => {
    const errors: unknown[] = [];
    await using silent = await startServer(
      (socket) => void socket.on('error', (error) => errors.push(error)).resume(),
    );
    const { host, port } = silent;
    const servers = createServers({ name: 'm', sentinels: [{ host, port }], ...shortCommandTimeout });
    using connection = await servers.connect(kind, { host, port });
    await eventually(() => expect(silent.sockets.size).toBe(1));
    await expect(connection.request('PING')).rejects.toMatchObject({ code: 'TIMED_OUT' });
    await eventually(() => expect(errors).toMatchObject([{ code: 'ECONNRESET' }]));
  },
);

it('a timeout resets a TLS connection', async () => {
  const events: unknown[] = [];
  await using silent = await startServer((socket) => {
    new TLSSocket(socket, { isServer: true, ...tls })
      .on('error', ({ code }: NodeJS.ErrnoException) => events.push(code))
      .on('end', () => events.push('FIN'))
      .resume();
  });
  const { host, port } = silent;
  const node = { tls: { ca: tls.ca, servername: 'localhost' } };
  const servers = createServers({ name: 'm', sentinels: [{ host, port }], node, ...shortCommandTimeout });
  using connection = await servers.connect('node', { host, port });
  await expect(connection.request('PING')).rejects.toMatchObject({ code: 'TIMED_OUT' });
  await eventually(() => expect(events).toEqual(['ECONNRESET']));
});

it('the commands of one tick share a TLS record, so that a reset cannot split a transaction', async () => {
  const commandsPerRecord: number[] = [];
  await using server = await startServer((socket) => {
    const secure = new TLSSocket(socket, { isServer: true, ...tls }).on('error', () => {});
    secure.on('data', (record) => {
      const count = String(record).split('*').length - 1;
      commandsPerRecord.push(count);
      secure.write('+OK\r\n'.repeat(count));
    });
  });
  const { host, port } = server;
  const node = { tls: { ca: tls.ca, servername: 'localhost' } };
  const timeouts = { connectTimeoutMs: 20_000, commandTimeoutMs: 20_000 };
  const servers = createServers({ name: 'm', sentinels: [{ host, port }], node, ...timeouts });
  using connection = await servers.connect('node', { host, port });
  await connection.request('PING');
  await Promise.all(['MULTI', 'ROLE', 'EXEC'].map((command) => connection.request(command)));
  expect(commandsPerRecord).toEqual([1, 3]);
});

describe.each(['TCP', 'TLS'])('over %s, close() sends the requests of the same tick', (transport) => {
  it.each(['on a new connection', 'after a reply'])('%s', async (when) => {
    const isTls = transport === 'TLS';
    await using open = await startCluster({ replicas: 0, sentinels: 1, ...(isTls && { tls }) });
    const master = await open.master();
    const node = isTls ? { tls: { ca: tls.ca } } : {};
    const timeouts = { connectTimeoutMs: 20_000, commandTimeoutMs: 20_000 };
    const servers = createServers({ name: 'm', sentinels: open.sentinels, node, ...timeouts });
    using connection = await servers.connect('node', master);
    if (when === 'after a reply') await connection.request('PING');
    const requests = Promise.all([connection.request('INCR', 'count'), connection.request('INCR', 'count')]);
    connection.close();
    await expect(requests).rejects.toMatchObject({ code: 'CLOSED' });
    await eventually(async () => expect(await master.command('GET', 'count')).toBe('2'));
  });
});

it('close() releases the socket even if the server keeps its side open', async () => {
  let accepted: Socket | undefined;
  await using server = await startServer((socket) => {
    socket.allowHalfOpen = true;
    accepted = socket.on('error', () => {}).resume();
  });
  const { host, port } = server;
  const servers = createServers({ name: 'm', sentinels: [{ host, port }], ...shortCommandTimeout });
  const connection = await servers.connect('node', { host, port });
  const request = connection.request('PING');
  connection.close();
  await expect(request).rejects.toMatchObject({ code: 'CLOSED' });
  await eventually(() => {
    // Only a write shows the server that the other side is gone.
    accepted?.write('+PONG\r\n');
    expect(accepted?.destroyed).toBe(true);
  });
});

it('a TLS connection reaches the second address of a host name', async () => {
  const { host, port } = await cluster.master();
  const lookup: LookupFunction = (_host, _options, callback) =>
    callback(null, [
      { address: '::1', family: 6 },
      { address: host, family: 4 },
    ]);
  const node = { password: 'secret', tls: { ca: tls.ca, lookup } };
  const servers = createServers({ name: 'm', sentinels: cluster.sentinels, node, connectTimeoutMs: 20_000 });
  using connection = await servers.connect('node', { host: 'localhost', port });
  expect(await connection.request('PING')).toBe('PONG');
});

// Only the decoder's messages distinguish these errors from invalid RESP.
it.each([
  ['one string', `$${2 ** 26 + 1}\r\n`],
  ['several strings', `*2\r\n$100\r\n${'x'.repeat(100)}\r\n$${2 ** 26 - 50}\r\n`],
])('the error for too large a reply of %s names the limit', async (_, reply) => {
  await using fake = await startFakeNode();
  fake.reply('client list', reply);
  const servers = createServers({ nodes: [fake], connectTimeoutMs: 20_000, commandTimeoutMs: 20_000 });
  using node = await servers.connect('node', fake);
  await expect(node.request('CLIENT', 'LIST')).rejects.toThrow('exceeds the limit of 64 MiB');
});
