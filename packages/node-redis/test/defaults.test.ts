import { closedAddress } from '@switchmaster/test-support/closed-port';
import { eventually, startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import * as redis from 'redis';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createClient, createClientPool } from '../src/index.ts';
import { optionsForHook } from '../src/sentinel/options.ts';
import { creators } from './sentinels.ts';

const unreachable = { name: 'mymaster', sentinels: [closedAddress] };

test.each([
  [undefined, 60_000],
  [{ asap: true }, 60_000],
  [{ timeout: 0 }, 0],
  [{ timeout: 250 }, 250],
])('with the `commandOptions` %j, a client and its duplicates wait %i ms', (commandOptions, timeout) => {
  const options = commandOptions ? { commandOptions } : {};
  const client = createClient(unreachable, options);
  for (const one of [client, client.duplicate(), createClient(unreachable).duplicate(options)])
    expect(one.options.commandOptions).toMatchObject({ timeout });
});

test("a pool's commands outlast node-redis' own timeouts, also if they wait for a free client", async () => {
  await using master = await startFakeNode();
  await using sentinel = await startFakeSentinel({ master });
  const pool = createClientPool({ name: 'mymaster', sentinels: [sentinel] }, { RESP: 2 }, { maximum: 1 });
  onTestFinished(() => pool.destroy());
  await pool.on('error', () => {}).connect();
  expect(await pool.execute((client) => client.options.commandOptions)).toEqual({ timeout: 60_000 });
  const busy = pool.execute((client) => client.ping());
  using timers = vi.spyOn(globalThis, 'setTimeout');
  const waiting = pool.ping();
  expect(timers.mock.calls.map(([, ms]) => ms)).toContain(60_000);
  await Promise.all([busy, waiting]);
});

test.each(['import', 'preload hook'] as const)('%s: a held command waits 60 s by default', (kind) => {
  const create = (options: object): object =>
    creators(redis)[kind]({ name: 'mymaster', sentinelRootNodes: [closedAddress], ...options });
  expect(create({})).toHaveProperty('commandOptions.timeout', 60_000);
  expect(create({ commandOptions: { timeout: 5000 } })).toHaveProperty('commandOptions.timeout', 5000);
});

test.each(['import', 'preload hook'] as const)('%s: `isReady` stays true in an outage', async (kind) => {
  await using master = await startFakeNode();
  await using sentinel = await startFakeSentinel({ master });
  const sentinelRootNodes = [{ host: sentinel.host, port: sentinel.port }];
  const create = creators(redis)[kind];
  const client = create({ name: 'mymaster', sentinelRootNodes }).on('error', () => {});
  onTestFinished(() => client.destroy());
  const connected = client.connect();
  expect(client.isReady).toBe(false);
  await connected;
  master.hang('role');
  master.dropConnections();
  await eventually(() => expect(client.getMasterNode()).toBeUndefined());
  expect(client.isReady).toBe(true);
  await client.destroy();
  expect(client.isReady).toBe(false);
});

test("the hook takes its timeout from the environment, and not from the application's `commandTimeoutMs`", async () => {
  vi.stubEnv('SWITCHMASTER_TIMEOUT_MS', '123');
  onTestFinished(() => void vi.unstubAllEnvs());
  await using master = await startFakeNode();
  await using sentinel = await startFakeSentinel({ master });
  master.hang('role');
  const sentinelRootNodes = [{ host: sentinel.host, port: sentinel.port }];
  const options = { name: 'mymaster', sentinelRootNodes, maxCommandRediscovers: 0 };
  expect(optionsForHook({ ...options, commandTimeoutMs: 15_000 }).commandTimeoutMs).toBe(123);
  const create = creators(redis)['preload hook'];
  const client = create(options).on('error', () => {});
  onTestFinished(() => client.destroy());
  await expect(client.connect()).rejects.toThrow(/ 123 ms.*`SWITCHMASTER_TIMEOUT_MS`/);
});
