import type { LookupAddress } from 'node:dns';
import { connect, type LookupFunction } from 'node:net';
import { networkInterfaces } from 'node:os';
import {
  eventually,
  selfSignedCertificate,
  startCluster,
  startProxy,
  type Cluster,
  type Member,
  type TcpProxy,
} from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import {
  addressOf,
  createResolver,
  formatAddress,
  type NodeAddress,
  type Resolver,
  type ResolverOptions,
} from '../../src/index.ts';
import {
  addressOnly,
  sendCommand,
  at,
  followFailover,
  assertNoLeaks,
  expiredSignal,
  within,
} from '../support/index.ts';

assertNoLeaks();

function resolverOf({ name, sentinels }: Cluster, options: Partial<ResolverOptions> = {}): Resolver {
  return createResolver({ name, sentinels, ...options });
}

async function allConnected(resolver: Resolver): Promise<void> {
  await eventually(() =>
    expect(resolver.topology.sentinels.map(({ state }) => state)).toEqual(Array(3).fill('connected')),
  );
}

/** Whether a server accepts connections at this address. */
function isReachable({ host, port }: NodeAddress): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port });
    socket.once('data', () => resolve(true)).once('error', () => resolve(false));
    socket.once('close', () => resolve(false)).write('PING\r\n');
    socket.setTimeout(20_000, () => socket.destroy());
  });
}

/** Starts a proxy on a different port for each server, as a NAT would. */
async function startNatProxies(
  members: readonly Member[],
): Promise<{ of(address: NodeAddress): TcpProxy; close(): Promise<void> }> {
  const gateways = new Map<string, TcpProxy>();
  for (const { address, addresses } of members)
    gateways.set(address, await startProxy({ to: addresses.listen }));
  return {
    of: (address) => {
      const gateway = gateways.get(formatAddress(address));
      if (gateway === undefined) throw new Error(`there is no door to ${formatAddress(address)}`);
      return gateway;
    },
    close: async () => {
      await Promise.all([...gateways.values()].map((gateway) => gateway.close()));
    },
  };
}

// The announced addresses reject this process by its source address. Only Linux has several loopback addresses by
// default.
describe.runIf(process.platform === 'linux')('behind a NAT', () => {
  it('mapAddress connects through the NAT, and failovers are reported with announced addresses', async () => {
    await using cluster = await startCluster({ proxied: true, replicas: 1 });
    const members = [...cluster.nodes, ...cluster.sentinelHandles];
    await cluster.isolate(members, { mode: 'drop' });
    const gateways = await startNatProxies(members);
    expect(await isReachable(addressOnly(gateways.of(at(cluster.nodes, 0))))).toBe(true);
    {
      await using blind = resolverOf(cluster, { connectTimeoutMs: 200, commandTimeoutMs: 200 });
      await eventually(() =>
        expect(blind.master(expiredSignal())).rejects.toMatchObject({
          code: 'SENTINELS_UNREACHABLE',
          message: expect.stringMatching(/within 200 ms|no connection/) as string,
        }),
      );
    }
    await using resolver = resolverOf(cluster, {
      // One sentinel is enough: it reports the announced addresses of the others.
      sentinels: cluster.sentinels.slice(0, 1),
      mapAddress: (address) => addressOnly(gateways.of(address)),
    });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(await cluster.master()));
    await allConnected(resolver);
    const master = await followFailover(cluster, resolver, { via: 0 });
    const socket = await resolver.connect(within(20_000));
    expect(addressOf(socket)).toEqual(addressOnly(master));
    expect(socket.remotePort).toBe(gateways.of(master).port);
    expect(await sendCommand(socket, 'SET key value')).toBe('+OK');
    expect(await master.command('GET', 'key')).toBe('value');
    socket.destroy();
    await resolver.close();
    await gateways.close();
  });
});

it('connects to the announced ports, even if the servers listen on others', async () => {
  await using cluster = await startCluster({ proxied: true, replicas: 1 });
  for (const { addresses } of [...cluster.nodes, ...cluster.sentinelHandles])
    expect(addresses.listen.port).not.toBe(addresses.announce.port);
  await using resolver = resolverOf(cluster, { sentinels: cluster.sentinels.slice(0, 1) });
  await resolver.master(within(20_000));
  await allConnected(resolver);
  expect(new Set(resolver.topology.sentinels.map(({ port }) => port))).toEqual(
    new Set(cluster.sentinels.map(({ port }) => port)),
  );
  const [replica] = await cluster.replicas();
  await eventually(() => expect(resolver.replicas().map(formatAddress)).toEqual([replica?.address]));
  const master = await followFailover(cluster, resolver);
  const socket = await resolver.connect(within(20_000));
  expect(socket.remotePort).toBe(master.port);
  socket.destroy();
});

describe('host names, resolved and announced by the sentinels', () => {
  it('identify masters, replicas and sentinels through a failover', async () => {
    await using cluster = await startCluster({ hostname: 'localhost', replicas: 1 });
    const { name, sentinels } = cluster;
    await using resolver = createResolver({
      sentinels: `redis+sentinel://localhost:${at(sentinels, 0).port}/${name}`,
    });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(await cluster.master()));
    await allConnected(resolver);
    expect(resolver.topology.sentinels.map(({ host }) => host)).toEqual(Array(3).fill('localhost'));
    await eventually(() => expect(resolver.replicas().map(({ host }) => host)).toEqual(['localhost']));
    const master = await followFailover(cluster, resolver);
    expect(master.host).toBe('localhost');
    const socket = await resolver.connect(within(20_000));
    expect(addressOf(socket)).toEqual(addressOnly(master));
    socket.destroy();
  });

  it('are used as the TLS server name', async () => {
    const tls = selfSignedCertificate({ hosts: ['localhost'] });
    await using cluster = await startCluster({ hostname: 'localhost', replicas: 1, sentinels: 1, tls });
    const [own, ofIp] = [{ tls: { ca: tls.ca } }, { host: '127.0.0.1', port: at(cluster.sentinels, 0).port }];
    await using resolver = resolverOf(cluster, { sentinel: own, node: own });
    await followFailover(cluster, resolver);
    await using byAddress = resolverOf(cluster, { sentinels: [ofIp], sentinel: own, node: own });
    await eventually(() =>
      expect(byAddress.master(expiredSignal())).rejects.toMatchObject({ code: 'PROTOCOL_ERROR' }),
    );
  });
});

const hasIPv6 = Object.values(networkInterfaces()).some((all) =>
  all?.some(({ address }) => address === '::1'),
);

it.runIf(hasIPv6)('follows a failover over IPv6, in any address notation', async () => {
  await using cluster = await startCluster({ host: '::1', replicas: 1 });
  const ports = cluster.sentinels.map(({ port }) => port);
  await using resolver = resolverOf(cluster, { sentinels: [`[::1]:${ports[0]}`, `[0:0:0::1]:${ports[1]}`] });
  expect(await resolver.master(within(20_000))).toEqual({ host: '::1', port: at(cluster.nodes, 0).port });
  // A sentinel that is both configured and discovered counts once.
  await allConnected(resolver);
  const master = await followFailover(cluster, resolver);
  const socket = await resolver.connect(within(20_000));
  expect([socket.remoteAddress, socket.remotePort]).toEqual(['::1', master.port]);
  socket.destroy();
});

/** A fake DNS whose records the test can change. */
class Dns {
  readonly names = new Map<string, string>();
  readonly queried: string[] = [];

  readonly lookup: LookupFunction = (name, options, callback) => {
    this.queried.push(name);
    const address = this.names.get(name);
    if (address === undefined) {
      const error = Object.assign(new Error(`no such name: ${name}`), { code: 'ENOTFOUND' });
      return process.nextTick(() => callback(error, '', 0));
    }
    const found: LookupAddress[] = [{ address, family: 4 }];
    process.nextTick(() => (options.all ? callback(null, found) : callback(null, address, 4)));
  };
}

// Each server needs its own IP address, which only Linux provides without setup.
describe.runIf(process.platform === 'linux')('changing DNS records', () => {
  it('are resolved for each connection, so a sentinel is found at its new address', async () => {
    await using cluster = await startCluster({ addressing: 'hosts', replicas: 1 });
    const [first, second] = [at(cluster.sentinels, 0), at(cluster.sentinels, 1)];
    const dns = new Dns();
    const names = { host: 'sentinel.example', port: first.port };
    dns.names.set(names.host, first.host);
    await using resolver = resolverOf(cluster, { sentinels: [names], sentinel: { lookup: dns.lookup } });
    await resolver.master(within(20_000));
    await cluster.kill(first);
    dns.names.delete(names.host);
    const before = dns.queried.length;
    // The lookup is retried while the record is missing.
    await eventually(() => expect(dns.queried.length).toBeGreaterThan(before + 2));
    dns.names.set(names.host, second.host);
    await eventually(() =>
      expect(resolver.topology.sentinels).toContainEqual(
        expect.objectContaining({ ...names, state: 'connected' }),
      ),
    );
    await followFailover(cluster, resolver);
  });

  it('are resolved for each connection, so each node is reached at its new address', async () => {
    await using cluster = await startCluster({ addressing: 'hosts', replicas: 1 });
    const dns = new Dns();
    // Like a Kubernetes headless service: the announced addresses change, and each has a host name.
    const nameOf = (host: string): string => `node-${host.replaceAll('.', '-')}.example`;
    for (const { host } of cluster.nodes) dns.names.set(nameOf(host), host);
    const hosts = new Set(cluster.nodes.map(({ host }) => host));
    await using resolver = resolverOf(cluster, {
      node: { lookup: dns.lookup },
      mapAddress: ({ host, port }) => ({ host: hosts.has(host) ? nameOf(host) : host, port }),
    });
    const old = await cluster.master();
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(old));
    const master = await followFailover(cluster, resolver);
    expect(dns.queried).toContain(nameOf(master.host));
    // The name points to a replica and then back to the master. Each new connection checks the role.
    dns.names.set(nameOf(master.host), old.host);
    const before = dns.queried.length;
    const waiting = resolver.connect(within(20_000));
    await eventually(() => expect(dns.queried.slice(before)).toContain(nameOf(master.host)));
    dns.names.set(nameOf(master.host), master.host);
    const socket = await waiting;
    expect(addressOf(socket)).toEqual(addressOnly(master));
    socket.destroy();
  });

  it.each<[string, LookupFunction, RegExp]>([
    ['fails', new Dns().lookup, /no such name: s1\.example/],
    [
      'throws',
      () => {
        throw new Error('the resolver is broken');
      },
      /the resolver is broken/,
    ],
    ['never calls back', () => {}, /DNS lookup of s1\.example timed out/],
    [
      'returns an invalid result',
      (_, options, callback) =>
        options.all ? callback(null, [{ address: 'nowhere', family: 4 }]) : callback(null, 'nowhere', 4),
      /Invalid IP address: nowhere/,
    ],
  ])('a lookup that %s is reported', async (_, lookup, expectedMessage) => {
    await using resolver = createResolver({
      ...{ name: 'mymaster', sentinels: ['s1.example'], sentinel: { lookup } },
      connectTimeoutMs: 100,
    });
    await eventually(() =>
      expect(resolver.master(expiredSignal())).rejects.toMatchObject({
        code: 'SENTINELS_UNREACHABLE',
        message: expect.stringMatching(expectedMessage) as string,
      }),
    );
  });
});
