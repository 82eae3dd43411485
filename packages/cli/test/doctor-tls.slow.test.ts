import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  type CertificateOptions,
  type Cluster,
  eventually,
  issueCertificate,
  selfSignedCertificate,
  startCluster,
} from '@switchmaster/testing';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { runRules } from '../src/diagnosis/run-rules.ts';
import type { Snapshot } from '../src/snapshot/snapshot.ts';
import { findings, assertNoLeaks, ofRule, optionsFor, takeSnapshot } from './doctor-support.ts';

assertNoLeaks();

const authority = selfSignedCertificate({ hosts: ['redis.example'] });
let cluster: Cluster;

beforeAll(async () => {
  cluster = await startCluster({ tls: authority, replicas: 1 });
});
afterAll(() => cluster.stop());

/** Findings that every test deployment has. */
const expectedRules = new Set(['min-replicas', 'persistence', 'single-host']);
const trusting = { ca: authority.ca, servername: 'redis.example' };

it('certificates that do not match the announced address', async () => {
  const found = ofRule(
    'certificate-name',
    await findings(cluster, { sentinel: { tls: trusting }, node: { tls: trusting } }),
  );
  expect(found).toHaveLength(5);
  expect(found[0]).toMatchObject({ severity: 'warning' });
  expect(found[0]?.what).toContain('127.0.0.1');
});

it.each([
  [1, false],
  [0, true],
])(
  'for a hung master with %i replicas, the advice to turn TLS off is shown: %s',
  async (replicas, isShown) => {
    await using servers = await startCluster({ tls: authority, replicas, sentinels: 1, downAfterMs: 60_000 });
    await servers.freeze(await servers.master());
    await eventually(async () => {
      const found = await findings(servers, { sentinel: { tls: trusting }, node: { tls: trusting } });
      expect(ofRule('node-down', found)[0]?.what).toContain('no TLS handshake within');
      expect(JSON.stringify(found).includes('If the port does not use TLS')).toBe(isShown);
    });
  },
);

it('sentinels that reject such a certificate', async ({ skip }) => {
  const tls = selfSignedCertificate();
  await using servers = await startCluster({ tls, replicas: 0, sentinels: 1 });
  const setting = await servers.sentinelCommand(0, 'SENTINEL', 'CONFIG', 'GET', 'tls-verify-hostnames');
  skip(!JSON.stringify(setting).includes('yes'), 'needs Redis 8.12');
  const shared = issueCertificate(tls, { hosts: ['redis.example'] });
  const [cert, key] = [join(servers.folder, 'shared.crt'), join(servers.folder, 'shared.key')];
  await Promise.all([writeFile(cert, shared.cert), writeFile(key, shared.key)]);
  const master = await servers.master();
  await master.command('CONFIG', 'SET', 'tls-cert-file', cert, 'tls-key-file', key);
  await master.command('CLIENT', 'KILL', 'TYPE', 'normal');
  const access = { sentinel: { tls: { ca: tls.ca } }, node: { tls: { ...trusting, ca: tls.ca } } };
  const alarms = async () => ofRule('false-alarm', await findings(servers, access));

  const advice = 'SENTINEL CONFIG SET tls-verify-hostnames no';
  await eventually(async () => expect((await alarms())[0]?.todo).toContain(advice));
  await servers.sentinelCommand(0, 'SENTINEL', ...advice.split(' ').slice(1));
  await eventually(async () => expect(await alarms()).toEqual([]));
});

it('a configured host name that the certificate has causes no finding', async () => {
  const certificate = selfSignedCertificate({ hosts: ['localhost'] });
  await using servers = await startCluster({ tls: certificate, replicas: 0 });
  const access = { tls: { ca: certificate.ca, servername: 'localhost' } };
  const [first, ...others] = servers.sentinelHandles;
  const found = await findings(servers, {
    sentinels: [`localhost:${first?.port}`],
    sentinel: access,
    node: access,
  });
  expect(
    ofRule('certificate-name', found)
      .flatMap(({ about }) => about)
      .sort(),
  ).toEqual([...servers.nodes, ...others].map(({ address }) => address).sort());
});

it('certificates that fail verification', async () => {
  const strict = { sentinel: { tls: trusting }, node: { tls: { ca: authority.ca } } };
  const rejected = ofRule('certificate-name', await findings(cluster, strict)).filter(
    ({ severity }) => severity === 'problem',
  );
  expect(rejected).toHaveLength(2);
});

it("the expiry of the doctor's own certificate is not blamed on a node", async () => {
  const ca = selfSignedCertificate();
  await using servers = await startCluster({ tls: issueCertificate(ca), replicas: 0, sentinels: 1 });
  await (await servers.master()).command('CONFIG', 'SET', 'tls-auth-clients', 'optional');
  const { cert, key } = issueCertificate(ca, { expired: true });
  const access = { sentinel: { tls: { ca: ca.ca } }, node: { tls: { ca: ca.ca, cert, key } } };
  const found = await findings(servers, access);
  expect(ofRule('certificate-expiry', found)).toEqual([]);
  expect(ofRule('certificate-name', found)[0]?.what).toContain('rejected the TLS handshake');
});

const snapshotNow = (): Promise<Snapshot> =>
  takeSnapshot(optionsFor(cluster, { sentinel: { tls: trusting }, node: { tls: trusting } }));
const day = 24 * 60 * 60 * 1000;

it('a CA that expires before the certificates that it has issued', async () => {
  const issuedAt = new Date(Date.now() + 3 * day);
  issuedAt.setUTCFullYear(issuedAt.getUTCFullYear() - 10);
  vi.setSystemTime(issuedAt);
  const expiring = selfSignedCertificate();
  vi.useRealTimers();
  await using servers = await startCluster({ tls: issueCertificate(expiring), replicas: 1, sentinels: 1 });
  const access = { tls: { ca: expiring.ca } };
  const found = ofRule('certificate-expiry', await findings(servers, { sentinel: access, node: access }));
  expect(found.map(({ severity }) => severity)).toEqual(['problem', 'problem', 'problem']);
  expect(found[0]?.what).toMatch(/^A CA certificate .* expires in \d days/);
});

it('an expired or expiring certificate, and its renewal', async () => {
  const [node] = cluster.nodes;
  // All servers share these files, and read them at startup or on CONFIG SET.
  const renew = async (options: CertificateOptions): Promise<void> => {
    const issued = issueCertificate(authority, options);
    const [cert, key] = [join(cluster.folder, 'tls.crt'), join(cluster.folder, 'tls.key')];
    await Promise.all([writeFile(cert, issued.cert), writeFile(key, issued.key)]);
    await node?.command('CONFIG', 'SET', 'tls-cert-file', cert);
  };
  await renew({ hosts: ['redis.example'], expired: true });
  const [finding] = ofRule('certificate-expiry', runRules(await snapshotNow()));
  expect(finding).toMatchObject({ severity: 'problem', about: [node?.address] });
  expect(finding?.todo).toContain('CONFIG SET tls-cert-file with the current path');

  await renew({});
  const renewed = await snapshotNow();
  expect(ofRule('certificate-expiry', runRules(renewed))).toEqual([]);
  const validUntil = Math.min(...renewed.sentinels.map((one) => one.certificate?.validUntil ?? 0));
  const soon = ofRule('certificate-expiry', runRules({ ...renewed, at: validUntil - 20 * day }));
  expect(soon.map(({ severity }) => severity)).toContain('warning');
  expect(soon.at(-1)?.todo).toContain('restart the sentinel');

  const replicas = await cluster.replicas();
  for (const server of [...replicas, ...cluster.sentinelHandles]) await cluster.restart(server);
  const known = { sentinel: { tls: { ca: authority.ca } }, node: { tls: { ca: authority.ca } } };
  await eventually(async () => {
    const found = await findings(cluster, known);
    expect(found.filter(({ rule }) => !expectedRules.has(rule))).toEqual([]);
  });
  const master = await cluster.master();
  await cluster.kill(master);
  const promoted = await cluster.masterAfter(master);
  expect(await promoted.command('SET', 'key', 'value')).toBe('OK');
});
