import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { expect, test } from 'vitest';
import { expectNoLeaks, snapshotHandles } from './leaks.ts';

test('reports an open server and timers until they are closed', async () => {
  const before = snapshotHandles();
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const client = connect((server.address() as AddressInfo).port, '127.0.0.1');
  await once(client, 'connect');
  // Several timers, because those of the test runner in `before` may have expired by now.
  const timers = Array.from({ length: 10 }, () => setInterval(() => {}, 1000));
  await expect(expectNoLeaks(before, { timeoutMs: 0 })).rejects.toThrow(/left over: .*TCPServerWrap/);
  await expect(expectNoLeaks(before, { timeoutMs: 0 })).rejects.toThrow(/\d+ × Timeout/);
  for (const timer of timers) clearInterval(timer);
  client.destroy();
  server.close();
  await expectNoLeaks(before);
});

test('ignores unreferenced handles', async () => {
  const before = snapshotHandles();
  const timer = setInterval(() => {}, 1000).unref();
  await expect(expectNoLeaks(before, { timeoutMs: 0 })).resolves.toBeUndefined();
  clearInterval(timer);
});
