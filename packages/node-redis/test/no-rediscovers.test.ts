import { closedPort } from '@switchmaster/test-support/closed-port';
import { eventually, startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import * as redis from 'redis';
import { describe, expect, onTestFinished, test } from 'vitest';
import { creators, type Sentinel } from './sentinels.ts';

function open(port: number, options: object, kind: 'import' | 'preload hook' = 'import'): Sentinel {
  const sentinelRootNodes = [{ host: '127.0.0.1', port }];
  const defaults = { name: 'mymaster', sentinelRootNodes, maxCommandRediscovers: 0 };
  const client = creators(redis)[kind]({ ...defaults, ...options });
  onTestFinished(() => client.destroy());
  return client.on('error', () => {});
}

test.each(['import', 'preload hook'] as const)('%s: a write in doubt is not resent', async (kind) => {
  await using master = await startFakeNode();
  await using sentinel = await startFakeSentinel({ master });
  const client = await open(sentinel.port, {}, kind).connect();
  const writes = (): number => master.received.filter(({ args }) => args[0] === 'SET').length;
  master.hang('set');
  const outcomes = Promise.allSettled([client.set('a', 1), client.use((lease) => lease.set('b', 1))]);
  await eventually(() => writes() === 2);
  master.dropConnections();
  master.resume();
  const inDoubt = { reason: { code: 'IN_DOUBT' } };
  expect(await outcomes).toMatchObject([inDoubt, inDoubt]);
  await eventually(() => client.ping());
  expect(writes()).toBe(2);
});

describe('connect() gets one whole attempt', () => {
  const within = (connectTimeout: number): object => ({
    commandTimeoutMs: 600_000,
    nodeClientOptions: { database: 1, socket: { connectTimeout } },
  });
  const steps = [
    ['sentinel', 'sentinel'],
    ['master', 'role'],
    ['master', 'select'],
  ] as const;

  test.each(steps)('it waits for a %s that replies late to `%s`', async (server, command) => {
    await using master = await startFakeNode();
    await using sentinel = await startFakeSentinel({ master });
    const slow = { master, sentinel }[server];
    master.reply('select', '+OK\r\n');
    slow.delay(command, 1200);
    const connecting = open(sentinel.port, within(600_000)).connect();
    await eventually(() => slow.received.some(({ args }) => args[0]?.toLowerCase() === command));
    slow.delay(command, 0);
    expect((await connecting).isReady).toBe(true);
  });

  test.each([steps[0], steps[2]])(
    '`connectTimeout` ends it if a %s hangs in `%s`',
    async (server, command) => {
      await using master = await startFakeNode();
      await using sentinel = await startFakeSentinel({ master });
      ({ master, sentinel })[server].hang(command);
      await expect(open(sentinel.port, within(1000)).connect()).rejects.toThrow(
        /No sentinel replied|handshake/,
      );
    },
  );

  test('an unreachable sentinel, an unknown name or a refused handshake ends it', async () => {
    await using master = await startFakeNode();
    await using sentinel = await startFakeSentinel({ master });
    master.reply('select', '-ERR DB index is out of range\r\n');
    const clients = [
      open(closedPort, within(600_000)),
      open(sentinel.port, { ...within(600_000), name: 'other' }),
      open(sentinel.port, within(600_000)),
    ];
    expect(await Promise.allSettled(clients.map((client) => client.connect()))).toMatchObject([
      { reason: { code: 'SENTINELS_UNREACHABLE' } },
      { reason: { code: 'NAME_UNKNOWN' } },
      { reason: { message: 'ERR DB index is out of range' } },
    ]);
  });
});
