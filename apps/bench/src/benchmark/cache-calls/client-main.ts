// Keeps one cache alive in its own process, so that it pays for its own garbage only.

import { deepEqual, equal } from 'node:assert/strict';
import { createKeyv } from '@keyv/redis';
import { createStore } from '@switchmaster/cache-manager';
import { until } from '@switchmaster/testing';
import { createCache, type Cache } from 'cache-manager';
import { Redis } from 'ioredis';
import type { Deployment } from '../../clients/types.ts';
import { serveCalls } from '../../util/remote.ts';
import { calls, type CallName } from './calls.ts';
import { values, type ValueKind } from './values.ts';

const namespace = 'bench';

/** Replaces all keys with entries in Keyv's format. It runs on the server, which leaves no garbage in this process. */
const fillScript = `
  redis.call('FLUSHDB')
  for id = 0, ARGV[1] - 1 do
    redis.call('SET', '${namespace}::row:' .. id, ARGV[2])
  end`;

export class CacheHost {
  #connected: { readonly cache: Cache; readonly server: Redis } | undefined;

  async connect(isOurs: boolean, { name, sentinels, address: { host, port } }: Deployment): Promise<void> {
    // On a busy machine, a read that times out would be a wrong result.
    const store = isOurs
      ? createStore({
          resolver: { name, sentinels },
          namespace,
          readTimeoutMs: 60_000,
          writeTimeoutMs: 60_000,
        })
      : createKeyv({ socket: { host, port } }, { namespace });
    await until(() => store.set('connected', true));
    this.#connected = {
      cache: createCache({ stores: [store], ttl: 600_000 }),
      server: new Redis(port, host),
    };
  }

  /** Repeats a call, checks its effect, and returns the CPU time per key in microseconds. */
  async run(name: CallName, size: number, repeats: number, kind: ValueKind): Promise<number> {
    if (!this.#connected) throw new Error('Call connect() first.');
    const { cache, server } = this.#connected;
    const { effect, run } = calls[name];
    const entries = Array.from({ length: size }, (_, id) => ({ key: `row:${id}`, value: values[kind] }));
    const stored = JSON.stringify({ value: values[kind], expires: 9_999_999_999_999 });
    const keys = entries.map(({ key }) => key);
    let micros = 0;
    let result: unknown;
    for (let count = 0; count < repeats; count++) {
      if (count === 0 || effect === 'deletes')
        await server.eval(fillScript, 0, effect === 'stores' ? 0 : size, stored);
      const before = process.cpuUsage();
      result = await run(cache, entries, keys);
      const { user, system } = process.cpuUsage(before);
      micros += user + system;
    }
    if (effect === 'reads')
      deepEqual(
        result,
        entries.map(({ value }) => value),
      );
    else equal(await server.dbsize(), effect === 'stores' ? size : 0);
    return micros / repeats / size;
  }
}

serveCalls(() => new CacheHost());
