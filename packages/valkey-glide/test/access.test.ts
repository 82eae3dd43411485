import { once } from 'node:events';
import { connect as connectSocket } from 'node:net';
import { issueCertificate, selfSignedCertificate, startCluster, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { createGlideClient, type GlideOptions } from '../src/index.ts';
import { connect, watchListener } from './support.ts';

const tls = issueCertificate(selfSignedCertificate());
const { ca } = tls;
const credentials = { username: 'app', password: 'secret' };
let cluster: Cluster;

beforeAll(async () => {
  cluster = await startCluster({
    replicas: 0,
    sentinels: 1,
    tls,
    nodeUsers: ['user app on >secret ~* &* +@all'],
  });
});
afterAll(() => cluster.stop());

test.each<[who: string, node: object, options: GlideOptions]>([
  ['the resolver', { ...credentials, tls: { ca } }, {}],
  [
    'the client',
    {},
    {
      credentials,
      useTLS: true,
      advancedConfiguration: { tlsAdvancedConfiguration: { rootCertificates: ca } },
    },
  ],
])('credentials and certificates set on %s apply to both', async (_, node, options) => {
  const { name, sentinels } = cluster;
  const deployment = {
    name,
    sentinels,
    sentinel: { tls: { ca } },
    ...(Object.keys(node).length > 0 && { node }),
  };
  const client = createGlideClient(deployment, options);
  expect(await client.customCommand(['ACL', 'WHOAMI'])).toBe('app');
  client.close();
});

test('a wrong password fails the first command', async () => {
  const { name, sentinels } = cluster;
  const deployment = { name, sentinels, sentinel: { tls: { ca } }, node: { tls: { ca } } };
  const client = createGlideClient(deployment, { credentials: { username: 'app', password: 'wrong' } });
  await expect(client.ping()).rejects.toThrow('WRONGPASS');
  client.close();
});

/** Connects a client that has credentials and a certificate, and returns the address and secret of its private listener. */
async function connectWithListener() {
  const listener = watchListener();
  const { name, sentinels } = cluster;
  const client = connect(
    {
      name,
      sentinels,
      sentinel: { tls: { ca } },
      node: { tls: { ca } },
    },
    { credentials },
  );
  await client.del(['intruder']);
  const { secret, ...address } = listener();
  return { client, address, secret };
}

const encode = (...args: string[]): string =>
  `*${args.length}\r\n${args.map((arg) => `$${arg.length}\r\n${arg}\r\n`).join('')}`;

test.each([
  ['no password', ''],
  ['an empty password', encode('AUTH', '')],
  ['a wrong password', encode('AUTH', 'default', 'wrong')],
  ["the client's own password", encode('AUTH', credentials.username, credentials.password)],
  ['a wrong password in HELLO', encode('HELLO', '3', 'AUTH', 'default', 'wrong')],
])('the private listener forwards nothing for a connection with %s', async (_, greeting) => {
  const { client, address } = await connectWithListener();
  expect(address.host).toBe('127.0.0.1');
  let received = '';
  const socket = connectSocket(address).on('error', () => {});
  socket.on('data', (chunk: Buffer) => (received += chunk.toString()));
  // Past 16 KiB without the secret, the listener closes the connection.
  socket.write(greeting + encode('SET', 'intruder', 'x'.repeat(20_000)));
  await new Promise((resolve) => void socket.on('close', resolve));
  expect(received).toBe('');
  expect(await client.exists(['intruder'])).toBe(0);
});

test("the private listener accepts its own client's secret, and each client has a different one", async () => {
  const other = await connectWithListener();
  const { address, secret } = await connectWithListener();
  expect(secret).not.toBe(other.secret);
  const socket = connectSocket(address);
  onTestFinished(() => void socket.destroy());
  socket.write(encode('AUTH', secret));
  expect(String(await once(socket, 'data'))).toBe('+OK\r\n');
});
