import { createResolver, isUnavailable } from '@switchmaster/core';
import { closedAddress } from '@switchmaster/test-support/closed-port';
import { eventually, startFakeNode, startFakeSentinel, type FakeNode } from '@switchmaster/testing';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { createTestPool, libraries, type Pool } from './harness.ts';

const ignore = (): void => {};
const noTimeout = { commandOptions: { timeout: 0 } };

describe.each(libraries)('%s: a command that waits for a client of the pool', (_, library) => {
  async function open(options: object, poolOptions: object): Promise<{ pool: Pool; master: FakeNode }> {
    const master = await startFakeNode();
    onTestFinished(() => master.close());
    const sentinel = await startFakeSentinel({ master });
    onTestFinished(() => sentinel.close());
    const deployment = { name: 'mymaster', sentinels: [sentinel] };
    const pool = createTestPool(library, deployment, { RESP: 2, ...options }, poolOptions);
    onTestFinished(() => void (pool.isOpen && pool.destroy()));
    await pool.on('error', ignore).connect();
    return { pool, master };
  }

  test.each([
    [{}, {}, [60_000]],
    [{ commandOptions: { timeout: 40_000 } }, {}, [40_000]],
    [{ commandOptions: { timeout: 250 } }, {}, [3000]],
    [{ commandOptions: { timeout: 250 } }, { acquireTimeout: 1000 }, [1000]],
    [noTimeout, {}, []],
    [noTimeout, { acquireTimeout: 30_000 }, [30_000]],
    [{ commandOptions: { timeout: 40_000 } }, { acquireTimeout: 0 }, []],
  ])('with %j and the pool options %j has the timeouts %j', async (options, poolOptions, expected) => {
    const { pool } = await open(options, { maximum: 1, ...poolOptions });
    const busy = pool.execute((client) => client.ping());
    using timers = vi.spyOn(globalThis, 'setTimeout');
    const waiting = pool.ping();
    const timeouts = timers.mock.calls.map(([, ms]) => ms);
    await Promise.all([busy, waiting]);
    expect(timeouts).toEqual(expected);
  });

  test('fails with an error that isUnavailable() recognizes', async () => {
    const { pool } = await open({}, { maximum: 1, acquireTimeout: 1 });
    const error = await pool.execute(() => pool.ping().catch((reason: unknown) => reason));
    expect(String(error)).toContain('Timeout waiting for a client');
    expect(isUnavailable(error)).toBe(true);
  });

  describe.each(['close', 'destroy'] as const)('without a timeout is rejected by %s()', (method) => {
    /** For each of three commands, whether it fails as in an outage. */
    async function closeWithCommands(pool: Pool): Promise<unknown[]> {
      const results = Promise.all(Array.from({ length: 3 }, () => pool.ping().catch(isUnavailable)));
      await pool[method]();
      return await results;
    }

    test('after a crash', async () => {
      const { pool, master } = await open(noTimeout, { maximum: 1 });
      await master.close();
      await eventually(async () => expect(await pool.execute(({ isReady }) => isReady)).toBe(false));
      expect(await closeWithCommands(pool)).toEqual([true, true, true]);
    });

    test('before the first connection', async () => {
      const deployment = { name: 'mymaster', sentinels: [closedAddress] };
      const pool = createTestPool(library, deployment, noTimeout, { maximum: 1 });
      pool.on('error', ignore).connect().catch(ignore);
      expect(await closeWithCommands(pool)).toEqual([true, true, true]);
    });
  });

  test('does not run after destroy() has rejected it, if the pool connects again', async () => {
    await using master = await startFakeNode();
    await using resolver = createResolver({ nodes: [master] });
    const pool = createTestPool(library, resolver, { RESP: 2, ...noTimeout }, { maximum: 1 });
    onTestFinished(() => void (pool.isOpen && pool.destroy()));
    const connected = pool.on('error', ignore).connect().catch(ignore);
    const task = vi.fn<() => void>();
    const waiting = pool.execute(task);
    pool.destroy();
    await expect(waiting).rejects.toThrow('The client is closed');
    await connected;
    await pool.connect();
    expect(await pool.ping()).toBe('PONG');
    expect(task).not.toHaveBeenCalled();
  });
});
