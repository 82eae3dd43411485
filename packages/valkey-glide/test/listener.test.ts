import { once } from 'node:events';
import { connect as dial, Server, type AddressInfo } from 'node:net';
import { eventually, startCluster, startProxy } from '@switchmaster/testing';
import { expect, onTestFinished, test, vi } from 'vitest';
import { connect } from './support.ts';

test('close() releases all connections although the master does not reply', async () => {
  const cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  onTestFinished(() => cluster.stop());
  const master = await cluster.master();
  const sentinel = await startProxy({ to: cluster.sentinels[0] ?? master });
  onTestFinished(() => sentinel.close());
  const client = connect(
    { name: cluster.name, sentinels: [`127.0.0.1:${sentinel.port}`] },
    { requestTimeout: 1000 },
  );
  await client.set('k', 'v');
  await cluster.freeze(master);
  onTestFinished(() => cluster.thaw(master));
  await expect(client.get('k')).rejects.toThrow(/timed out/i);
  expect(sentinel.connections).toBeGreaterThan(0);
  client.close();
  await eventually(() => expect(sentinel.connections).toBe(0));
});

test('a second connection to the private port does not stop the client', async () => {
  const cluster = await startCluster({ replicas: 0, sentinels: 1, nodePassword: 'pw' });
  onTestFinished(() => cluster.stop());
  const listen = vi.spyOn(Server.prototype, 'listen');
  onTestFinished(() => listen.mockRestore());
  const client = connect(
    { name: cluster.name, sentinels: cluster.sentinels },
    { credentials: { password: 'pw' } },
  );
  await client.set('k', 'v');
  const { port } = (listen.mock.contexts.at(-1) as Server).address() as AddressInfo;
  const other = dial(port, '127.0.0.1');
  other.write('*2\r\n$4\r\nAUTH\r\n$2\r\npw\r\n');
  await once(other, 'data');
  await once(other.end(), 'close');
  expect(await client.get('k')).toBe('v');
});
