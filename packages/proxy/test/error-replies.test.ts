import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { createResolver, SwitchmasterError } from '@switchmaster/core';
import { eventually, startCluster, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { createProxy, type Proxy } from '../src/index.ts';
import { portOf, startProxy } from './support.ts';

let cluster: Cluster;
beforeAll(
  async () => void (cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 })),
);
afterAll(() => cluster.stop());

/** Connects a client, and sends `command` to the server. `rest` is what the client receives until it is closed. */
async function establish(proxy: Proxy, command = ''): Promise<{ socket: Socket; rest: Promise<string> }> {
  const socket = connect(portOf(proxy.address)).on('error', () => {});
  onTestFinished(() => void socket.destroy());
  const expected = proxy.stats.commands + (command ? 2 : 1);
  socket.write(`PING\r\n${command}`);
  await once(socket, 'data');
  let received = '';
  socket.on('data', (chunk) => (received += String(chunk)));
  await eventually(() => expect(proxy.stats.commands).toBe(expected));
  return { socket, rest: new Promise((resolve) => socket.on('close', () => resolve(received))) };
}

test('clients are closed without an error when their connections to the master are found dead', async () => {
  await using resolver = createResolver({ name: cluster.name, sentinels: [...cluster.sentinels] });
  const dials = vi.spyOn(resolver, 'connect');
  await using proxy = await createProxy(resolver, { listen: 0 });
  const idle = await establish(proxy);
  const writer = await establish(proxy, 'BLPOP list 0\r\n');
  const reader = await establish(proxy, 'XREAD BLOCK 0 STREAMS stream 0\r\n');
  for (const { value } of dials.mock.settledResults)
    (value as Socket).destroy(new SwitchmasterError('MASTER_UNREACHABLE', 'Closed a dead connection.'));
  expect(await Promise.all([idle.rest, writer.rest, reader.rest])).toEqual(['', '', '']);
  expect(proxy.stats).toMatchObject({ refused: 0, cut: 1 });
});

test('if connecting to the new master fails, only a client with a queued command gets the error', async () => {
  await using resolver = createResolver({ name: cluster.name, sentinels: [...cluster.sentinels] });
  const follows = vi.spyOn(resolver, 'follow');
  await using proxy = await createProxy(resolver, { listen: 0 });
  const [idle, waiting] = [await establish(proxy), await establish(proxy)];
  const followers = follows.mock.calls.flat();
  for (const follower of followers) follower.hold('failover');
  waiting.socket.write('INCR count\r\n');
  await eventually(() => expect(proxy.stats.heldBytes).toBeGreaterThan(0));
  vi.spyOn(resolver, 'connect').mockRejectedValue(new SwitchmasterError('ROLE_MISMATCH', 'Refused.'));
  for (const follower of followers) follower.move({ host: '127.0.0.1', port: 1 }, 'promotion');
  expect(await Promise.all([idle.rest, waiting.rest])).toEqual(['', '-ERR switchmaster: Refused.\r\n']);
});

test.each([
  ['is the reply to its command', '', '-ERR switchmaster: The command is larger than 1 GiB.\r\n'],
  ['is not the reply to an earlier write', 'BLPOP list 0\r\n', ''],
])('the error for a limit %s', async (_, inFlight, expected) => {
  await using proxy = await startProxy(cluster);
  const { socket, rest } = await establish(proxy, inFlight);
  socket.write('*100000000\r\n$4\r\nMSET\r\n$500000000\r\n');
  expect(await rest).toBe(expected);
  expect(proxy.stats.refused).toBe(1);
});

test.each([
  ['follows a large message', 'x\r\n', '-ERR switchmaster: The command is larger than 1 GiB.\r\n'],
  ['is not sent inside a message', '', ''],
])('the error for a limit %s', async (_, end, expected) => {
  await using resolver = createResolver({ name: cluster.name, sentinels: [...cluster.sentinels] });
  const dials = vi.spyOn(resolver, 'connect');
  await using proxy = await createProxy(resolver, { listen: 0 });
  const { socket, rest } = await establish(proxy);
  // A real server cannot be stopped at a chosen byte.
  const server = dials.mock.settledResults[0]?.value as Socket;
  const start = `>3\r\n$7\r\nmessage\r\n$1\r\na\r\n$300001\r\n${'x'.repeat(300_000)}`;
  const total = socket.bytesRead + start.length + end.length;
  for (const part of [start, end]) server.push(part);
  await eventually(() => expect(socket.bytesRead).toBe(total));
  socket.write('*100000000\r\n$4\r\nMSET\r\n$500000000\r\n');
  expect((await rest).slice(start.length)).toBe(end + expected);
});
