import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { TLSSocket } from 'node:tls';
import {
  eventually,
  issueCertificate,
  selfSignedCertificate,
  startCluster,
  type Cluster,
  type ClusterTls,
} from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  addressOf,
  createResolver,
  formatAddress,
  type NodeAddress,
  type ResolverOptions,
} from '../../src/index.ts';
import {
  addressOnly,
  sendCommand,
  at,
  followFailover,
  assertNoLeaks,
  expiredSignal,
  fastResolver,
  Recorder,
  within,
} from '../support/index.ts';

assertNoLeaks();

/** A cluster with one CA, in which each server can present a different certificate. */
describe('an invalid certificate on real servers', () => {
  const authority = selfSignedCertificate();
  const good = issueCertificate(authority);
  const certificates: [what: string, tls: ClusterTls, says: RegExp][] = [
    [
      'from another CA',
      issueCertificate(selfSignedCertificate()),
      /unable to verify the first certificate|certificate signature failure/,
    ],
    ['that is self-signed', selfSignedCertificate(), /self-signed certificate/],
    [
      'for another host',
      issueCertificate(authority, { hosts: ['other.example'] }),
      /does not match certificate/,
    ],
    ['that has expired', issueCertificate(authority, { expired: true }), /certificate has expired/],
  ];
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster({ tls: good, replicas: 1 });
  });
  afterAll(() => cluster.stop());

  const tls = { ca: authority.cert };
  const options = (): ResolverOptions => ({
    sentinels: cluster.sentinels,
    ...{ sentinel: { tls }, node: { tls } },
  });
  const files = (): readonly [cert: string, key: string] => [
    join(cluster.folder, 'tls.crt'),
    join(cluster.folder, 'tls.key'),
  ];
  /** Sets the certificate that a server presents after its next restart or config change. */
  const put = async ({ cert, key }: ClusterTls): Promise<void> => {
    const [certFile, keyFile] = files();
    await writeFile(certFile, cert);
    await writeFile(keyFile, key);
  };
  const shown = (kind: 'sentinel' | 'node', address: NodeAddress, expectedMessage: RegExp): RegExp =>
    new RegExp(
      `^${kind} ${formatAddress(address)} failed certificate verification: .*(${expectedMessage.source}).*\\. ` +
        `Check \`ca\` and \`servername\` in \`${kind}.tls\``,
      'i',
    );

  it.each(certificates)(
    '%s on a sentinel causes one clear error, without affecting the others',
    async (_, bad, expectedMessage) => {
      const sentinel = at(cluster.sentinels, 0);
      await put(bad);
      await cluster.restart(sentinel);
      await put(good);
      await using resolver = fastResolver(options());
      const { events } = new Recorder(resolver);
      expect(await resolver.master(within(20_000))).toEqual(addressOnly(await cluster.master()));
      await eventually(() =>
        expect(resolver.topology.sentinels.map(({ state }) => state)).toEqual([
          'lost',
          'connected',
          'connected',
        ]),
      );
      expect(events.error).toMatchObject([
        {
          code: 'PROTOCOL_ERROR',
          message: expect.stringMatching(shown('sentinel', sentinel, expectedMessage)) as string,
        },
      ]);
      // If there is no other sentinel, a pending call gets this error.
      await using alone = fastResolver({ ...options(), sentinels: [sentinel] });
      await eventually(() =>
        expect(alone.master(expiredSignal())).rejects.toMatchObject({ code: 'PROTOCOL_ERROR' }),
      );
      // The resolver keeps reconnecting, and accepts the server once its certificate is valid.
      await cluster.restart(sentinel);
      await eventually(() =>
        expect(resolver.topology.sentinels.map(({ state }) => state)).toEqual(Array(3).fill('connected')),
      );
      expect(events.error).toHaveLength(1);
    },
  );

  it.each(certificates)(
    '%s on the master causes one clear error, until it is replaced',
    async (_, bad, expectedMessage) => {
      const master = await cluster.master();
      const [certFile] = files();
      const show = async (certificate: ClusterTls): Promise<void> => {
        await put(certificate);
        await master.command('CONFIG', 'SET', 'tls-cert-file', certFile);
        await put(good);
      };
      await using onMaster = fastResolver(options());
      await onMaster.master(within(20_000));
      await show(bad);
      try {
        await using resolver = fastResolver({ ...options(), roleIntervalMs: 150 });
        const { events } = new Recorder(resolver);
        const message = expect.stringMatching(shown('node', master, expectedMessage)) as string;
        await eventually(() =>
          expect(resolver.master(expiredSignal())).rejects.toMatchObject({ code: 'PROTOCOL_ERROR', message }),
        );
        await eventually(() => expect(events.error).toMatchObject([{ code: 'PROTOCOL_ERROR', message }]));
        // Existing connections stay open. New ones fail with the same message.
        expect(onMaster.topology.verified).toBe(true);
        await eventually(() =>
          expect(onMaster.connect(within(300))).rejects.toMatchObject({ code: 'PROTOCOL_ERROR', message }),
        );
        await show(good);
        expect(await resolver.master(within(20_000))).toEqual(addressOnly(master));
      } finally {
        await show(good);
      }
    },
  );
});

/*
 * The servers use TLS among themselves and also have a plain port. Each has its own IP address, so all use the same
 * ports.
 */
describe.runIf(process.platform === 'linux')(
  'separate TLS settings for sentinels and nodes on real servers',
  () => {
    const authority = selfSignedCertificate();
    const plain = { node: 6379, sentinel: 26379 };
    const demand = { 'tls-auth-clients': 'yes' };

    const start = (more: { readonly node?: object; readonly sentinel?: object } = {}): Promise<Cluster> =>
      startCluster({
        ...{ tls: authority, replicas: 1, addressing: 'hosts' },
        nodeConfig: { port: String(plain.node), ...more.node },
        sentinelConfig: { port: String(plain.sentinel), ...more.sentinel },
      });
    /** Maps addresses to the plain port. */
    const plainPort =
      (cluster: Cluster, kind: 'node' | 'sentinel') =>
      ({ host, port }: NodeAddress): NodeAddress => {
        const members = kind === 'node' ? cluster.nodes : cluster.sentinels;
        return { host, port: members.some((one) => one.host === host) ? plain[kind] : port };
      };
    // The certificate was issued for different addresses.
    const tls = { ca: authority.ca, checkServerIdentity: () => undefined };
    const client = { ...tls, ...issueCertificate(authority) };

    /** Follows a failover and connects to the new master. Returns whether that socket is encrypted. */
    const follow = async (cluster: Cluster, options: Partial<ResolverOptions>): Promise<boolean> => {
      await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels, ...options });
      const master = await followFailover(cluster, resolver);
      const socket = await resolver.connect(within(20_000));
      expect(addressOf(socket)).toEqual(addressOnly(master));
      expect(await sendCommand(socket, 'PING')).toBe('+PONG');
      socket.destroy();
      await eventually(() =>
        expect(resolver.topology.sentinels.map(({ state }) => state)).toEqual(Array(3).fill('connected')),
      );
      return socket instanceof TLSSocket;
    };

    it('TLS for sentinels only', async () => {
      await using cluster = await start();
      const options = { sentinel: { tls }, mapAddress: plainPort(cluster, 'node') };
      expect(await follow(cluster, options)).toBe(false);
    });

    it('TLS for nodes only', async () => {
      await using cluster = await start();
      const options = { node: { tls }, mapAddress: plainPort(cluster, 'sentinel') };
      expect(await follow(cluster, options)).toBe(true);
    });

    it.each(['sentinel', 'node'] as const)(
      'mutual TLS with each %s: an invalid client certificate is reported, and a valid one follows a failover',
      async (kind) => {
        await using cluster = await start({ [kind]: demand });
        const other = kind === 'sentinel' ? 'node' : 'sentinel';
        const stranger = { ...issueCertificate(selfSignedCertificate()), ca: tls.ca };
        const expired = issueCertificate(authority, { expired: true });
        // No certificate, one from another CA, and an expired one.
        const bad = [tls, { ...tls, ...stranger }, { ...tls, ...expired }];
        for (const one of bad) {
          await using resolver = fastResolver({
            sentinels: cluster.sentinels,
            ...{ [kind]: { tls: one }, [other]: { tls } },
          });
          await eventually(() =>
            expect(resolver.master(expiredSignal())).rejects.toMatchObject({
              code: 'PROTOCOL_ERROR',
              message: expect.stringMatching(
                new RegExp(
                  `^${kind} \\S+ rejected the TLS handshake: .*. Check \`cert\` and \`key\` in \`${kind}.tls\``,
                  'i',
                ),
              ) as string,
            }),
          );
        }
        expect(await follow(cluster, { [kind]: { tls: client }, [other]: { tls } })).toBe(true);
      },
    );
  },
);
