import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  eventually,
  issueCertificate,
  selfSignedCertificate,
  startCluster,
  type Cluster,
} from '@switchmaster/testing';
import type { GlideClient, MutualTls } from '@valkey/valkey-glide';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { connect } from './support.ts';

const authority = selfSignedCertificate();
const { ca } = authority;
const { cert, key } = issueCertificate(authority);
const bytes = { kind: 'bytes', clientCertificate: Buffer.from(cert), clientKey: key } as const;
let cluster: Cluster;

beforeAll(async () => {
  const nodeConfig = { 'tls-auth-clients': 'yes' };
  cluster = await startCluster({
    replicas: 0,
    sentinels: 1,
    downAfterMs: 20_000,
    tls: authority,
    nodeConfig,
  });
});
afterAll(() => cluster.stop());

function connectWith(mutualTls: MutualTls, node = {}): GlideClient {
  const { name, sentinels } = cluster;
  const advancedConfiguration = { tlsAdvancedConfiguration: { rootCertificates: ca, mutualTls } };
  return connect(
    { name, sentinels, sentinel: { tls: { ca } }, node },
    { useTLS: true, requestTimeout: 10_000, advancedConfiguration },
  );
}

test.each([
  ['no TLS options', {}],
  ['the same certificate', { tls: { ca, cert, key } }],
])('the client certificate is presented if the resolver has %s', async (_, node) => {
  expect(await connectWith(bytes, node).ping()).toBe('PONG');
});

test.each([
  ['no certificate', { ca }],
  ['another certificate', issueCertificate(authority)],
])("it is refused if the resolver's TLS options have %s", async (_, tls) => {
  await expect(connectWith(bytes, { tls }).ping()).rejects.toThrow('`mutualTls` is set, but');
});

test('a new connection uses the last valid pair in the files', async () => {
  const [clientCertPath, clientKeyPath] = [join(cluster.folder, 'own.crt'), join(cluster.folder, 'own.key')];
  const expired = issueCertificate(authority, { expired: true });
  writeFileSync(clientCertPath, expired.cert);
  writeFileSync(clientKeyPath, expired.key);
  const client = connectWith({ kind: 'path', clientCertPath, clientKeyPath });

  writeFileSync(clientCertPath, cert);
  writeFileSync(clientKeyPath, key);
  const id = await client.clientId();

  writeFileSync(clientCertPath, issueCertificate(authority).cert);
  await (await cluster.master()).command('CLIENT', 'KILL', 'ID', id);
  await eventually(async () => expect(await client.clientId()).toBeGreaterThan(id));
});
