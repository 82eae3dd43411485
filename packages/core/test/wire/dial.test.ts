import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { closedPort } from '@switchmaster/test-support/closed-port';
import { expect, it, onTestFinished } from 'vitest';
import { isSilence } from '../../src/errors.ts';
import { parseServerOptions } from '../../src/options/server.ts';
import { dial, endpointAt } from '../../src/wire/dial.ts';

function dialTls(port: number, connectTimeoutMs: number): Promise<unknown> {
  const endpoint = endpointAt(
    { host: '127.0.0.1', port },
    'node',
    parseServerOptions('node', undefined, { tls: true }),
    {
      mapAddress: (address) => address,
      connectTimeoutMs,
      commandTimeoutMs: 20_000,
      credentialsTimeoutMs: 20_000,
    },
  );
  return dial(endpoint, new AbortController().signal);
}

it('a connection timeout counts as silence', async () => {
  // It never completes the TLS handshake.
  const server = createServer((socket) => socket.on('error', () => {}).resume()).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  await expect(dialTls((server.address() as AddressInfo).port, 20)).rejects.toSatisfy(isSilence);
});

it('a refused connection does not count as silence', async () => {
  await expect(dialTls(closedPort, 20_000)).rejects.not.toSatisfy(isSilence);
});
