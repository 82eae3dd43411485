import { startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { describe, expect, onTestFinished, test } from 'vitest';
import { selfOf } from '../src/internals.ts';
import { createLibraryPool, type Library } from '../src/library.ts';
import { createTestPool, libraries, type Pool } from './harness.ts';

/** Its first `connect()` rejects and leaves it open, as before node-redis 6.2 if two clients fail in the same tick. */
function failingOnce(library: Library, onFailure: () => void): Library {
  const createClientPool = (options: object, poolOptions: object): unknown => {
    const pool = createLibraryPool(library, options, poolOptions);
    const { connect } = pool;
    let calls = 0;
    Object.assign(selfOf(pool), {
      async connect() {
        await connect.call(pool);
        if (++calls > 1) return;
        onFailure();
        throw new Error('WRONGPASS');
      },
    });
    return pool;
  };
  return { ...library, createClientPool };
}

describe.each(libraries)('%s: a pool whose connect() has failed', (_, library) => {
  async function open(onFailure: () => void = () => {}): Promise<Pool> {
    const master = await startFakeNode();
    onTestFinished(() => master[Symbol.asyncDispose]());
    const sentinel = await startFakeSentinel({ master });
    onTestFinished(() => sentinel[Symbol.asyncDispose]());
    const source = { name: 'mymaster', sentinels: [sentinel] };
    const pool = createTestPool(failingOnce(library, onFailure), source, { RESP: 2 });
    onTestFinished(() => pool.destroy());
    return pool.on('error', () => {});
  }

  test('is closed', async () => {
    const pool = await open();
    await expect(pool.connect()).rejects.toThrow('WRONGPASS');
    expect(pool.isOpen).toBe(false);
  });

  test('stays open for a later connect() that has begun', async () => {
    let later: Promise<unknown> | undefined;
    const pool = await open(() => {
      pool.destroy();
      later = pool.connect();
    });
    await expect(pool.connect()).rejects.toThrow('WRONGPASS');
    await later;
    expect(await pool.ping()).toBe('PONG');
  });
});
