import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { Reservations } from '../process/ports.ts';
import { eventually } from '../eventually.ts';
import { type FakeSentinel, startFakeSentinel } from '../fakes/fake-sentinel.ts';
import { expectNoLeaks, type HandleCounts, snapshotHandles } from '../leaks.ts';
import { connectRedis } from './redis-client.ts';

describe('RedisClient', () => {
  let before: HandleCounts;
  let server: FakeSentinel;

  beforeEach(async () => {
    before = snapshotHandles();
    const ports = new Reservations();
    onTestFinished(() => ports.release());
    server = await startFakeSentinel({ port: await ports.port('127.0.0.1') });
  });

  afterEach(async () => {
    await server.close();
    await expectNoLeaks(before);
  });

  test('resolves replies in order', async () => {
    using client = await connectRedis(server);
    const replies = ['a', 'b', 'c'].map((text) => client.command('PING', text));
    expect(await Promise.all(replies)).toEqual(['a', 'b', 'c']);
  });

  test('rejects on an error reply and stays connected', async () => {
    using client = await connectRedis(server);
    await expect(client.command('FLUSHALL')).rejects.toMatchObject({ name: 'ReplyError', code: 'ERR' });
    expect(await client.command('PING')).toBe('PONG');
  });

  test('closes the connection when a command times out', async () => {
    server.hang('ping');
    // A short timeout, because the reply never arrives.
    using client = await connectRedis({ ...address(server), timeoutMs: 20 });
    await expect(client.command('PING')).rejects.toThrow(/did not reply to PING within 20 ms/);
    expect(client.open).toBe(false);
    await expect(client.command('PING')).rejects.toThrow(/did not reply/);
  });

  test('rejects pending commands and calls onClose when the connection closes', async () => {
    let closed = 0;
    server.hang('ping');
    using client = await connectRedis({ ...address(server), onClose: () => (closed += 1) });
    const failed = client.command('PING').catch((error: unknown) => error);
    await eventually(() => expect(server.received).toHaveLength(1));
    server.dropConnections();
    expect(String(await failed)).toMatch(/closed the connection|ECONNRESET/);
    await eventually(() => expect(closed).toBe(1));
  });

  test('rejects when it cannot connect or authenticate', async () => {
    server.reply('auth', '-WRONGPASS no\r\n');
    await expect(connectRedis({ ...address(server), password: 'x' })).rejects.toThrow('WRONGPASS');
    await server.refuse();
    await expect(connectRedis(server)).rejects.toThrow('ECONNREFUSED');
  });
});

function address({ host, port }: FakeSentinel): { host: string; port: number } {
  return { host, port };
}
