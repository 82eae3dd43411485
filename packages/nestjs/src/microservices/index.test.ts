import { once } from 'node:events';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { expectWarnings } from '@switchmaster/test-support/warnings';
import { Redis } from 'ioredis';
import { expect, onTestFinished, test } from 'vitest';
import { sentinelTransport } from './index.ts';

const deployment = { name: 'mymaster', sentinels: [] };

test('the error for misplaced options shows where they go', () => {
  const options = { ...deployment, db: 1 };
  expect(() => sentinelTransport(options)).toThrow('sentinelTransport({ … }, { db })');
});

test('a resolver option in the second argument causes a warning', () => {
  expectWarnings(/^`roleIntervalMs` is ignored.*the first argument/);
  const { options } = sentinelTransport('redis://127.0.0.1:1', { roleIntervalMs: 5 } as object);
  expect(new Redis({ ...(options as object), lazyConnect: true }).status).toBe('wait');
});

test.each([
  ['database', 'sentinelTransport({ … }, { db })'],
  ['retryStrategy', 'sentinelTransport({ … }, { retryAttempts, retryDelay })'],
  ['role', 'remove it'],
  ['preferredSlaves', 'remove it'],
  ['readReplicas', 'remove it'],
  ['readFrom', 'no such option'],
  ['durable', 'remove it'],
  ['keyPrefix', 'remove it'],
  ['lazyConnect', 'remove it'],
])('the advice for `%s` names no option that the transport ignores', (name, advice) => {
  expect(() => sentinelTransport({ ...deployment, [name]: 1 })).toThrow(advice);
});

test("a resolver that is created for the transport uses the transport's `tls`", async () => {
  const sockets: Socket[] = [];
  const server = createServer((one) => sockets.push(one.on('error', () => {}))).listen(0, '127.0.0.1');
  onTestFinished(() => {
    server.close();
    for (const one of sockets) one.destroy();
  });
  await once(server, 'listening');
  const url = `redis://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { options } = sentinelTransport(url, { password: 'secret', tls: {} });
  const client = new Redis(options).on('error', () => {});
  onTestFinished(() => client.disconnect());
  const [socket] = (await once(server, 'connection')) as [Socket];
  const [bytes] = (await once(socket, 'data')) as [Buffer];
  expect(bytes[0], 'the type of a TLS handshake record').toBe(0x16);
});
