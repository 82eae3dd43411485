import { once } from 'node:events';
import { connect as dial, Server, type Socket } from 'node:net';
import { eventually, startCluster, startProxy } from '@switchmaster/testing';
import { expect, onTestFinished, test, vi } from 'vitest';
import { connect, watchListener } from './support.ts';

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
  const listener = watchListener();
  const client = connect(
    { name: cluster.name, sentinels: cluster.sentinels },
    { credentials: { password: 'pw' } },
  );
  await client.set('k', 'v');
  const { port, secret } = listener();
  const other = dial(port, '127.0.0.1');
  other.write(`*2\r\n$4\r\nAUTH\r\n$${secret.length}\r\n${secret}\r\n`);
  await once(other, 'data');
  await once(other.end(), 'close');
  expect(await client.get('k')).toBe('v');
});

test.each([[['AUTH', 'app', 'pw']], [['HELLO', '3', 'AUTH', 'app', 'pw']]])(
  'after %j, GLIDE reconnects to the private port as that user',
  async (command) => {
    const cluster = await startCluster({
      replicas: 0,
      sentinels: 1,
      nodeUsers: ['user app on >pw ~* &* +@all'],
    });
    onTestFinished(() => cluster.stop());
    const emit = vi.spyOn(Server.prototype, 'emit');
    onTestFinished(() => emit.mockRestore());
    const listener = watchListener();
    const client = connect({ name: cluster.name, sentinels: cluster.sentinels });
    await client.customCommand(command);
    const sockets = (emit.mock.calls as unknown[][]).map(([, socket]) => socket as Socket | undefined);
    const accepted = sockets.filter((socket) => socket?.localPort === listener().port);
    expect(accepted).toHaveLength(1);
    accepted[0]?.destroy();
    await eventually(async () => expect(await client.customCommand(['ACL', 'WHOAMI'])).toBe('app'));
  },
);
