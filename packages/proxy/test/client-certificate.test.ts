import { once } from 'node:events';
import { connect } from 'node:net';
import { connectRedis, selfSignedCertificate, startCluster, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { createProxy, type BoundAddress, type Proxy, type ProxyOptions } from '../src/index.ts';
import { portOf } from './support.ts';

const { ca, cert, key } = selfSignedCertificate();
const tls = { ca, cert, key };
const refusal = /^-ERR switchmaster: The server requires no password.*--listen-ca.*--lend-credentials/;
let open: Cluster;
let withPassword: Cluster;

beforeAll(async () => {
  const options = { replicas: 0, sentinels: 1, downAfterMs: 60_000, tls };
  [open, withPassword] = await Promise.all([
    startCluster(options),
    startCluster({ ...options, nodePassword: 'secret' }),
  ]);
});
afterAll(() => Promise.all([open.stop(), withPassword.stop()]));

async function start(
  { name, sentinels }: Cluster,
  node: { tls: Partial<typeof tls>; password?: string },
  options: Partial<ProxyOptions> = {},
): Promise<Proxy> {
  const source = { name, sentinels: [...sentinels], sentinel: { tls }, node };
  const proxy = await createProxy(source, { listen: 0, ...options });
  onTestFinished(() => proxy.close({ graceMs: 0 }));
  return proxy;
}

async function firstReply(address: BoundAddress | undefined, command: string): Promise<string> {
  const socket = connect(portOf(address)).on('error', () => {});
  onTestFinished(() => void socket.destroy());
  socket.write(`${command}\r\n`);
  return String((await once(socket, 'data'))[0]);
}

it("refuses a client that would use the proxy's certificate without any proof, and runs none of its commands", async () => {
  const proxy = await start(open, { tls }, { replicas: 0 });
  for (const address of [proxy.address, proxy.address, proxy.replicas])
    expect(await firstReply(address, 'SET unproven 1')).toMatch(refusal);
  expect(await (await open.master()).command('EXISTS', 'unproven')).toBe(0);
});

it.each([
  ['asks for no certificate', { cert, key, ca }],
  ['accepts an invalid certificate', { ...tls, requestCert: true, rejectUnauthorized: false }],
])('refuses a client of a TLS listener that %s', async (_, listener) => {
  const proxy = await start(open, { tls }, { tls: listener });
  using client = await connectRedis({ ...portOf(proxy.address), ca });
  await expect(client.command('PING')).rejects.toThrow(/requires no password|closed/);
  expect(proxy.stats).toMatchObject({ refused: 1, commands: 0 });
});

it("serves a client whose certificate is signed by the listener's CA", async () => {
  const proxy = await start(open, { tls }, { tls: { ...tls, requestCert: true } });
  using client = await connectRedis({ ...portOf(proxy.address), ...tls });
  expect(await client.command('PING')).toBe('PONG');
});

it('serves a client with the password that the server demands', async () => {
  const proxy = await start(withPassword, { tls, password: 'secret' });
  expect(await firstReply(proxy.address, 'PING')).toMatch(/^-NOAUTH/);
  using client = await connectRedis({ ...portOf(proxy.address), password: 'secret' });
  expect(await client.command('PING')).toBe('PONG');
});

it.each([
  ['with `lendCredentials`', tls, { lendCredentials: true }],
  ['if the proxy has no certificate', { ca }, {}],
])('serves any client %s', async (_, nodeTls, options) => {
  const proxy = await start(open, { tls: nodeTls }, options);
  expect(await firstReply(proxy.address, 'PING')).toBe('+PONG\r\n');
});
