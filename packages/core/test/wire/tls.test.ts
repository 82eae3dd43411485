import { connect } from 'node:net';
import { TLSSocket } from 'node:tls';
import {
  eventually,
  selfSignedCertificate,
  startCluster,
  type Cluster,
  type ClusterTls,
} from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createResolver, formatAddress, type ResolverOptions, type ServerOptions } from '../../src/index.ts';
import {
  addressOnly,
  sendCommand,
  at,
  followFailover,
  assertNoLeaks,
  expiredSignal,
  fastResolver,
  startFakes,
  startServer,
  within,
} from '../support/index.ts';

assertNoLeaks();

describe('TLS for all servers', () => {
  let cluster: Cluster;
  let tls: ClusterTls;
  beforeAll(async () => {
    tls = selfSignedCertificate();
    cluster = await startCluster({
      ...{ tls, replicas: 1, sentinels: 3 },
      ...{ sentinelPassword: 'sentinel-secret', nodePassword: 'node-secret' },
    });
  });
  afterAll(() => cluster.stop());

  const options = (): ResolverOptions => ({
    sentinels: cluster.sentinels,
    sentinel: { password: 'sentinel-secret', tls: { ca: tls.ca } },
    node: { password: 'node-secret', tls: { ca: tls.ca } },
  });

  it('finds the master, returns TLS sockets, and follows a failover', async () => {
    await using resolver = createResolver({ name: cluster.name, ...options() });
    await followFailover(cluster, resolver);
    const socket = await resolver.connect(within(20_000));
    expect(socket).toBeInstanceOf(TLSSocket);
    expect(socket).toMatchObject({ authorized: true, encrypted: true });
    expect(await sendCommand(socket, 'PING')).toBe('+PONG');
    socket.destroy();
  });

  it('combines the rediss+sentinel scheme with TLS options', async () => {
    const hosts = cluster.sentinels.map(formatAddress).join(',');
    const url = `rediss+sentinel://:sentinel-secret@${hosts}/mymaster`;
    const { node } = options();
    await using resolver = fastResolver({
      name: undefined,
      sentinels: url,
      sentinel: { tls: { ca: tls.ca } },
      node,
    });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(await cluster.master()));
    await using untrusting = fastResolver({ name: undefined, sentinels: url, node });
    await eventually(() =>
      expect(untrusting.master(expiredSignal())).rejects.toMatchObject({
        code: 'PROTOCOL_ERROR',
        message: expect.stringContaining(
          'failed certificate verification: self-signed certificate',
        ) as string,
      }),
    );
  });

  it.each<[string, Partial<ResolverOptions>, string, string]>([
    [
      'plain TCP to sentinels',
      { sentinel: { password: 'sentinel-secret' } },
      'SENTINELS_UNREACHABLE',
      'If it expects TLS, set `sentinel.tls`',
    ],
    [
      'plain TCP to nodes',
      { node: { password: 'node-secret' } },
      'MASTER_UNREACHABLE',
      'If it expects TLS, set `node.tls`',
    ],
    [
      'the wrong CA',
      { sentinel: { tls: { ca: selfSignedCertificate().ca } } },
      'PROTOCOL_ERROR',
      'Check `ca` and `servername` in `sentinel.tls`',
    ],
    [
      'the wrong server name',
      { node: { tls: { servername: 'other.example' } } },
      'PROTOCOL_ERROR',
      'Check `ca` and `servername` in `node.tls`',
    ],
  ])('explains the problem with %s', async (_, wrong, code, message) => {
    const right = options();
    const ca = (server: ServerOptions | undefined): ServerOptions | undefined =>
      typeof server?.tls === 'object' ? { ...server, tls: { ca: tls.ca, ...server.tls } } : server;
    await using resolver = fastResolver({
      ...right,
      sentinel: {
        ...(wrong.sentinel ?? right.sentinel),
        tls: wrong.sentinel ? wrong.sentinel.tls : right.sentinel?.tls,
      },
      node: ca(wrong.node) ?? right.node,
    });
    await eventually(() =>
      expect(resolver.master(expiredSignal())).rejects.toMatchObject({
        code,
        message: expect.stringContaining(message) as string,
      }),
    );
  });
});

describe('TLS for only one kind of server', () => {
  it('sentinels', async () => {
    const tls = selfSignedCertificate();
    await using fakes = await startFakes({ host: '127.0.0.1', sentinel: { tls } });
    await using resolver = fastResolver({ sentinels: fakes.addresses, sentinel: { tls: { ca: tls.ca } } });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
    const socket = await resolver.connect(within(20_000));
    expect(socket).not.toBeInstanceOf(TLSSocket);
    socket.destroy();
  });

  it('nodes', async () => {
    const tls = selfSignedCertificate();
    await using fakes = await startFakes({ host: '127.0.0.1', node: { tls } });
    await using resolver = fastResolver({ sentinels: fakes.addresses, node: { tls: { ca: tls.ca } } });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
    const socket = await resolver.connect(within(20_000));
    expect(socket).toBeInstanceOf(TLSSocket);
    socket.destroy();
  });
});

describe('TLS to a plain port', () => {
  it.each([
    ['sentinels', { sentinel: { tls: true } }, 'SENTINELS_UNREACHABLE', 'sentinel'],
    ['nodes', { node: { tls: true } }, 'MASTER_UNREACHABLE', 'node'],
  ])('of %s fails with a hint', async (_, options, code, kind) => {
    await using cluster = await startCluster({ replicas: 0, sentinels: 1 });
    await using resolver = fastResolver({
      sentinels: cluster.sentinels,
      ...options,
      connectTimeoutMs: 200,
    });
    // Most servers wait for the rest of a command. Valkey 9.2 replies with an error.
    const timeout = `^${code} .*no TLS handshake within 200 ms. It may be overloaded. If the port does not use TLS,`;
    const reply = '^PROTOCOL_ERROR .*does not use TLS on this port. Use its TLS port, or';
    await eventually(async () => {
      const error = (await resolver
        .master(expiredSignal())
        .catch((cause: unknown) => cause)) as NodeJS.ErrnoException;
      expect(`${error.code} ${error.message}`).toMatch(
        new RegExp(`(${timeout}|${reply}) remove \`${kind}.tls\``),
      );
    });
  });

  it('of a server that replies is reported', async () => {
    await using server = await startServer((socket) => socket.write('-ERR what?\r\n'));
    await using resolver = fastResolver({ sentinels: [server], sentinel: { tls: true } });
    await eventually(() =>
      expect(resolver.master(expiredSignal())).rejects.toMatchObject({
        code: 'PROTOCOL_ERROR',
        message: expect.stringContaining(
          'does not use TLS on this port. Use its TLS port, or remove `sentinel.tls`',
        ) as string,
      }),
    );
  });
});

type Named = TLSSocket & { readonly servername?: string | false };

describe('the TLS server name', () => {
  it.each<[string, string, ServerOptions['tls'], ((host: string) => string) | undefined, string | false]>([
    ['is the host name that is connected to', 'localhost', true, undefined, 'localhost'],
    ['is omitted for an IP address', '127.0.0.1', true, undefined, false],
    [
      'is the configured servername',
      'localhost',
      { servername: 'given.example' },
      undefined,
      'given.example',
    ],
    [
      'is the announced host name if mapAddress returns an IP address',
      'r1.example',
      true,
      () => '127.0.0.1',
      'r1.example',
    ],
    ['is the mapped host name if mapAddress returns one', '10.0.0.1', true, () => 'localhost', 'localhost'],
  ])('%s', async (_, host, tls, map, expected) => {
    const { key, cert } = selfSignedCertificate();
    const names: unknown[] = [];
    await using server = await startServer((socket) => names.push((socket as Named).servername), {
      host: '127.0.0.1',
      tls: { key, cert },
    });
    const options = typeof tls === 'object' ? tls : {};
    await using resolver = fastResolver({
      sentinels: [{ host, port: server.port }],
      sentinel: { tls: { ...options, rejectUnauthorized: false } },
      mapAddress: (address) => ({ host: map?.(address.host) ?? address.host, port: address.port }),
    });
    await eventually(() => expect(names.length).toBeGreaterThan(0));
    expect(resolver.topology.phase).toBe('discovering');
    expect(names[0]).toBe(expected);
  });

  it('must match the certificate', async () => {
    const tls = selfSignedCertificate({ hosts: ['s1.example'] });
    await using fakes = await startFakes({ host: '127.0.0.1', sentinel: { tls } });
    const [address] = fakes.addresses;
    await using byAddress = fastResolver({ sentinels: fakes.addresses, sentinel: { tls: { ca: tls.ca } } });
    await eventually(() =>
      expect(byAddress.master(expiredSignal())).rejects.toMatchObject({
        code: 'PROTOCOL_ERROR',
        message: expect.stringContaining("does not match certificate's altnames") as string,
      }),
    );
    await using byName = fastResolver({
      sentinels: fakes.addresses.map(({ port }) => ({ host: 's1.example', port })),
      sentinel: { tls: { ca: tls.ca } },
      // As with containers, this machine cannot resolve the name.
      mapAddress: ({ port }) => ({ host: address?.host ?? '', port }),
    });
    expect(await byName.master(within(20_000))).toEqual(addressOnly(fakes.master));
    await using byOption = fastResolver({
      sentinels: fakes.addresses,
      sentinel: { tls: { ca: tls.ca, servername: 's1.example' } },
    });
    expect(await byOption.master(within(20_000))).toEqual(addressOnly(fakes.master));
  });

  it('is set separately for each node', async () => {
    const tls = selfSignedCertificate({ hosts: ['localhost'] });
    await using fakes = await startFakes({ host: '127.0.0.1', node: { tls } });
    const announced = { host: 'localhost', port: fakes.master.port };
    for (const fake of fakes.sentinels) fake.master = announced;
    await using resolver = fastResolver({ sentinels: fakes.addresses, node: { tls: { ca: tls.ca } } });
    expect(await resolver.master(within(20_000))).toEqual(announced);
    (await resolver.connect(within(20_000))).destroy();
    await eventually(() => expect(at(fakes.sentinels, 0).connections).toBe(1));
  });
});

describe('a client certificate', () => {
  const { key, cert, ca } = selfSignedCertificate();
  const demanding = { key, cert, ca, requestCert: true, rejectUnauthorized: true };

  it.each(['TLSv1.2', 'TLSv1.3'] as const)(
    'that is required but missing is reported (%s)',
    async (maxVersion) => {
      await using server = await startServer(() => {}, {
        host: '127.0.0.1',
        tls: { ...demanding, maxVersion },
      });
      await using resolver = fastResolver({ sentinels: [server], sentinel: { tls: { ca } } });
      await eventually(() =>
        expect(resolver.master(expiredSignal())).rejects.toMatchObject({
          code: 'PROTOCOL_ERROR',
          message: expect.stringMatching(
            /rejected the TLS handshake: .*. Check `cert` and `key` in `sentinel.tls`/,
          ) as string,
        }),
      );
    },
  );

  it('is sent if it is configured', async () => {
    const { fakes, authorized } = { fakes: await startFakes(), authorized: [] as boolean[] };
    await using server = await startServer(
      (socket) => {
        authorized.push((socket as TLSSocket).authorized);
        const sentinel = connect(at(fakes.addresses, 0)).on('error', () => {});
        socket.pipe(sentinel).pipe(socket);
        socket.on('close', () => sentinel.destroy());
      },
      { host: '127.0.0.1', tls: demanding },
    );
    await using resolver = fastResolver({
      sentinels: [addressOnly(server)],
      sentinel: { tls: { ca, key, cert } },
      mapAddress: (address) => address,
    });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
    expect(authorized[0]).toBe(true);
    await resolver.close();
    await fakes[Symbol.asyncDispose]();
  });
});
