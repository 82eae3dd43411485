import { selfSignedCertificate } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { createServers } from '../../src/adapter/servers.ts';
import { assertNoLeaks, startServer } from '../support/index.ts';

assertNoLeaks();

const tls = selfSignedCertificate();
const host = '127.0.0.1';
const connectTimeoutMs = 2000;

/** Connects to `address`, and stalls for the whole timeout before the TLS handshake has begun. */
async function connectThroughStall(address: { host: string; port: number }): Promise<void> {
  const servers = createServers({
    name: 'mymaster',
    sentinels: [address],
    node: { tls: { ca: tls.ca } },
    connectTimeoutMs,
  });
  setImmediate(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, connectTimeoutMs));
  using connection = await servers.connect('node', address);
  await connection.request('PING');
}

test('a connect timeout that expires during a stall does not fail a healthy server', async () => {
  await using server = await startServer((socket) => socket.on('data', () => socket.write('+PONG\r\n')), {
    host,
    tls,
  });
  await expect(connectThroughStall(server)).resolves.toBeUndefined();
});

test('a server that hangs still times out', async () => {
  await using server = await startServer((socket) => socket.resume(), { host });
  await expect(connectThroughStall(server)).rejects.toThrow('no TLS handshake');
});
