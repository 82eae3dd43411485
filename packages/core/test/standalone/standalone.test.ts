import { once } from 'node:events';
import { createServer, type AddressInfo, type LookupFunction } from 'node:net';
import { connect as connectTls } from 'node:tls';
import {
  eventually,
  selfSignedCertificate,
  startFakeNode,
  startFakeSentinel,
  startProxy,
  type FakeNode,
} from '@switchmaster/testing';
import { requireLoopbacks } from '@switchmaster/test-support/loopbacks';
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  addressOf,
  createClientFactory,
  createResolver,
  formatAddress,
  type Deployment,
  type Resolver,
} from '../../src/index.ts';
import { RoleConnection } from '../../src/connection/role-connection.ts';
import { parseResolverOptions } from '../../src/options/deployment.ts';
import { NodeSet } from '../../src/standalone/node-set.ts';
import type { ParsedNodeSetOptions } from '../../src/standalone/types.ts';
import { endpointAt } from '../../src/wire/dial.ts';
import {
  addressOnly,
  sendCommand,
  deadAddress,
  fastTimeouts,
  assertNoLeaks,
  loopback,
  expiredSignal,
  fastIntervals,
  Recorder,
  within,
} from '../support/index.ts';

assertNoLeaks();

const set = '*3\r\n$3\r\nSET\r\n$3\r\nkey\r\n$5\r\nvalue';

/** Opens a connection the way adapters do. */
async function openConnection(resolver: Resolver): Promise<void> {
  const connection = new RoleConnection(resolver, { role: 'master', timeoutMs: 600_000 }, { reconnect() {} });
  try {
    (await connection.open()).destroy();
  } finally {
    connection.close();
  }
}

/** Writes a key and returns the node that received it. */
async function write(resolver: Resolver): Promise<string | undefined> {
  const socket = await resolver.connect(within(20_000));
  try {
    expect(await sendCommand(socket, set)).toBe('+OK');
    const address = addressOf(socket);
    return address && formatAddress(address);
  } finally {
    socket.destroy();
  }
}

const rejection = (reason: string) => (): string =>
  `-NOPERM User default has no permissions to run ${reason}\r\n`;

describe('a standalone node', () => {
  it.each<[string, (address: string) => Deployment]>([
    ['a URL instead of options', (address) => `redis://${address}`],
    ['`url`', (address) => ({ url: `redis://${address}/2` })],
    ['`nodes`', (address) => ({ nodes: [address] })],
    ['`nodes` as a text', (address) => ({ nodes: `${address},` })],
    ['a URL in the option sentinels', (address) => ({ name: 'm', sentinels: `redis://${address}` })],
  ])('is the master when passed as %s', async (_, deployment) => {
    await using node = await startFakeNode({ host: loopback });
    await using resolver = createResolver(deployment(formatAddress(node)));
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(node));
    expect(await write(resolver)).toBe(formatAddress(node));
    expect(resolver.topology).toMatchObject({ phase: 'following', sentinels: [], minority: false });
  });

  it('uses the username and password from the URL', async () => {
    await using node = await startFakeNode({ host: loopback, username: 'app', password: 'p@ss' });
    await using resolver = createResolver(`redis://app:p%40ss@${formatAddress(node)}`);
    expect(await write(resolver)).toBe(formatAddress(node));
    await using stranger = createResolver(`redis://${formatAddress(node)}`);
    await expect(stranger.master()).rejects.toMatchObject({ code: 'AUTH_REFUSED' });
  });

  it.each([['ROLE'], ['ROLE', 'INFO']])('works if it denies %s', async (...refused) => {
    await using node = await startFakeNode({ host: loopback });
    for (const command of refused) node.reply(command, rejection(command));
    await using resolver = createResolver({ nodes: [addressOnly(node)] });
    expect(await write(resolver)).toBe(formatAddress(node));
  });

  it('is queried with HELLO if INFO has no role', async () => {
    await using node = await startFakeNode({ host: loopback, role: 'replica' });
    node.reply('role', rejection('ROLE'));
    node.reply('info', '$15\r\n# Replication\r\n\r\n');
    await using resolver = createResolver({ ...fastIntervals, nodes: [addressOnly(node)] });
    await eventually(() => expect(resolver.diagnose()?.message).toContain('None of the nodes is a master'));
    node.promote();
    expect(await write(resolver)).toBe(formatAddress(node));
  });

  it('is awaited while it starts', async () => {
    const address = await deadAddress();
    await using resolver = createResolver({ ...fastIntervals, nodes: [address] });
    await eventually(() =>
      expect(resolver.master(within(300))).rejects.toMatchObject({ code: 'MASTER_UNREACHABLE' }),
    );
    const master = resolver.master(within(20_000));
    await using node = await startFakeNode(address);
    expect(await master).toEqual(addressOnly(node));
  });

  it('fails a connection attempt if it is down, but not while it loads its dataset', async () => {
    await using node = await startFakeNode({ host: loopback });
    node.reply('ping', '-LOADING Redis is loading the dataset in memory\r\n');
    await using loading = createResolver({ ...fastIntervals, nodes: [addressOnly(node)] });
    await using away = createResolver({ ...fastIntervals, nodes: [await deadAddress()] });
    const opening = openConnection(loading);
    await expect(openConnection(away)).rejects.toMatchObject({ code: 'MASTER_UNREACHABLE' });
    node.reply('ping', undefined);
    await opening;
  });

  it('fails a connection attempt if it is found to be unreachable only later', async () => {
    await using node = await startFakeNode({ host: loopback });
    const options = {
      ...fastIntervals,
      nodes: [addressOnly(node)],
      node: { tls: true },
      connectTimeoutMs: 700,
    };
    await using resolver = createResolver(options);
    await expect(openConnection(resolver)).rejects.toThrow('remove `node.tls`');
  });

  it('fails a connection attempt if it is a sentinel', async () => {
    await using sentinel = await startFakeSentinel({ master: { host: loopback, port: 1 } });
    await using resolver = createResolver({ ...fastIntervals, nodes: [addressOnly(sentinel)] });
    await expect(openConnection(resolver)).rejects.toThrow('is a sentinel, not a Redis node');
  });
});

describe('several nodes', () => {
  it('are queried for the master, and a manual failover is followed', async () => {
    await using a = await startFakeNode({ host: loopback });
    await using b = await startFakeNode({ host: loopback, role: 'replica', master: a });
    await using resolver = createResolver({ ...fastIntervals, nodes: [formatAddress(b), formatAddress(a)] });
    const seen = new Recorder(resolver);
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(a));
    await eventually(() => expect(resolver.replicas()).toMatchObject([addressOnly(b)]));
    const reader = await resolver.connect({ role: 'replica', ...within(20_000) });
    expect(await sendCommand(reader, set)).toMatch(/^-READONLY/);
    reader.destroy();

    b.promote();
    a.demote(addressOnly(b));
    await eventually(() => expect(resolver.topology.master).toEqual(addressOnly(b)));
    expect(await write(resolver)).toBe(formatAddress(b));
    expect(seen.calls.at(-1)).toBe(`move ${formatAddress(b)} announcement`);
    expect(seen.events.switch).toMatchObject([{ reason: 'discovery' }, { from: addressOnly(a) }]);
  });

  it('report an error if none is the master', async () => {
    await using a = await startFakeNode({ host: loopback, role: 'replica', master: await deadAddress() });
    a.link = 'connect';
    await using resolver = createResolver({ ...fastIntervals, ...fastTimeouts, nodes: [addressOnly(a)] });
    await eventually(() =>
      expect(resolver.master(within(300))).rejects.toThrow(
        `None of the nodes is a master: ${formatAddress(a)} is a replica`,
      ),
    );
  });
});

describe('the endpoint of a managed service', () => {
  it('is used to verify the certificate', async () => {
    const tls = selfSignedCertificate({ hosts: ['cache.test'] });
    await using node = await startFakeNode({ host: loopback, tls });
    const lookup: LookupFunction = (_name, _options, callback) => callback(null, loopback, 4);
    const options = { node: { lookup, tls: { ca: tls.ca } }, ...fastIntervals };
    await using resolver = createResolver({ ...options, url: `rediss://cache.test:${node.port}` });
    expect(await write(resolver)).toBe(`cache.test:${node.port}`);
    await using other = createResolver({ ...options, url: `rediss://other.test:${node.port}` });
    await eventually(() =>
      expect(other.master(expiredSignal())).rejects.toMatchObject({ code: 'PROTOCOL_ERROR' }),
    );
  });

  it('verifies the certificate of a new master as soon as the name leads to it', async (context) => {
    requireLoopbacks(context);
    const tls = selfSignedCertificate({ hosts: ['cache.test'] });
    await using old = await startFakeNode({ host: loopback, tls });
    await using next = await startFakeNode({ host: loopback.replace(/\d+$/, '2'), port: old.port, tls });
    let record = old.host;
    const lookup: LookupFunction = (_name, _options, callback) => callback(null, record, 4);
    const node = { lookup, tls: { ca: tls.ca } };
    await using resolver = createResolver({ ...fastIntervals, url: `rediss://cache.test:${old.port}`, node });
    await resolver.master(within(20_000));
    old.demote(addressOnly(next));
    await eventually(() => expect(resolver.diagnose()?.message).toContain('failed certificate verification'));
    expect(next.received).toEqual([]);
    record = next.host;
    await write(resolver);
    expect(next.data.get('key')).toBe('value');
  });

  it('is not added to a copy of `tls`, for which the certificates would be parsed again', async () => {
    const address = await deadAddress();
    const lookup: LookupFunction = (_name, _options, callback) => callback(null, address.host, 4);
    const options = parseResolverOptions({ url: `rediss://cache.test:${address.port}`, node: { lookup } });
    const nodes = new NodeSet(options.source as ParsedNodeSetOptions);
    onTestFinished(() => nodes.close());
    const base = endpointAt(address, 'node', options.node, options);
    await eventually(() => expect(nodes.adaptEndpoint(base).hostName).toBe('cache.test'));
    expect(nodes.adaptEndpoint(base).tls).toBe(options.node.tls ?? 'the TLS options');
  });

  it('is the TLS server name for the clients of a factory, which get an IP address', async () => {
    const tls = selfSignedCertificate({ hosts: ['cache.test'] });
    await using server = await startFakeNode({ host: loopback, tls });
    const lookup: LookupFunction = (_name, _options, callback) => callback(null, loopback, 4);
    const node = { lookup, tls: { ca: tls.ca } };
    await using resolver = createResolver({ url: `rediss://cache.test:${server.port}`, node });
    await using factory = createClientFactory(resolver, {
      create: async (address, connectionOptions) => {
        const socket = connectTls({ ...address, ...(await connectionOptions()).tls });
        await once(socket, 'secureConnect');
        return socket;
      },
      close: (socket) => socket.destroy(),
    });
    expect(await factory.run((socket) => Promise.resolve(socket.authorized))).toBe(true);
  });

  it('closes connections to the old node when another node takes over the same address', async () => {
    await using old = await startFakeNode({ host: loopback });
    await using next = await startFakeNode({ host: loopback });
    await using balancer = await startProxy({ host: loopback, to: addressOnly(old) });
    await using resolver = createResolver({ ...fastIntervals, nodes: [addressOnly(balancer)] });
    const socket = await resolver.connect(within(20_000));
    const ended = once(socket, 'error', within(20_000));
    balancer.to = addressOnly(next);
    // A real server would drop its clients here, but some load balancers keep them connected.
    old.role = 'replica';
    expect(String(await ended)).toContain('belongs to a different server now');
    await write(resolver);
    expect(next.data.get('key')).toBe('value');
  });
});

describe('a reader endpoint', () => {
  const certificate = selfSignedCertificate({ hosts: ['reader.test'] });
  const lookup: LookupFunction = (_name, _options, callback) => callback(null, loopback, 4);

  it.each<[problem: string, code: string, usesTls: boolean, fault: (master: FakeNode) => unknown]>([
    ['did not reply', 'TIMED_OUT', false, (master) => master.hang('role')],
    ['ECONNREFUSED', 'MASTER_UNREACHABLE', false, (master) => master.close()],
    ['failed certificate verification', 'PROTOCOL_ERROR', true, () => {}],
  ])('is named in the error of its master: %s', async (problem, code, usesTls, fault) => {
    const options = { host: loopback, ...(usesTls && { tls: certificate }) };
    await using master = await startFakeNode(options);
    await using replica = await startFakeNode({ ...options, role: 'replica', master });
    await fault(master);
    const configured = `reader.test:${replica.port}`;
    const node = { lookup, tls: usesTls && { ca: certificate.ca } };
    await using resolver = createResolver({ ...fastIntervals, ...fastTimeouts, nodes: [configured], node });
    const advice = `The configured node ${configured} is a replica of this master. To read from that replica, set \`role: 'replica'\`. Writes need the primary endpoint, whose DNS record can lag behind a failover.`;
    const message = expect.stringMatching(`${formatAddress(master)} .*${problem}.* ${advice}$`) as string;
    await eventually(() => expect(resolver.diagnose()).toMatchObject({ code, message }));
    expect(resolver.diagnose()?.message).not.toContain('commandTimeoutMs');
  });

  it('serves a reader that has been waiting since the start, although its master is unreachable', async () => {
    await using replica = await startFakeNode({
      host: loopback,
      role: 'replica',
      master: await deadAddress(),
    });
    await using resolver = createResolver({ ...fastIntervals, nodes: [addressOnly(replica)] });
    const socket = await resolver.connect({ role: 'replica', ...within(20_000) });
    expect(addressOf(socket.destroy())).toEqual(addressOnly(replica));
  });

  it('is not assumed if the master is configured too', async () => {
    await using master = await startFakeNode({ host: loopback });
    await using replica = await startFakeNode({ host: loopback, role: 'replica', master });
    master.hang('role');
    const nodes = [addressOnly(replica), addressOnly(master)];
    await using resolver = createResolver({ ...fastIntervals, ...fastTimeouts, nodes });
    await eventually(() => {
      expect(resolver.topology.replicas).toHaveLength(1);
      expect(resolver.diagnose()?.message).toMatch(/ms\. If it is only slow, raise `commandTimeoutMs`\.$/);
    });
  });
});

it('a server that closes the connection at ROLE, such as twemproxy, is treated as the master', async () => {
  const server = createServer((socket) =>
    socket
      .on('error', () => {})
      .on('data', (bytes) => {
        if (String(bytes) === '*1\r\n$4\r\nPING\r\n') socket.write('+PONG\r\n');
        else socket.destroy();
      }),
  );
  await once(server.listen(0, loopback), 'listening');
  const address = { host: loopback, port: (server.address() as AddressInfo).port };
  try {
    await using resolver = createResolver(`redis://${formatAddress(address)}`);
    const socket = await resolver.connect(within(20_000));
    socket.destroy();
    expect(addressOf(socket)).toEqual(address);
  } finally {
    await new Promise((closed) => void server.close(closed));
  }
});
