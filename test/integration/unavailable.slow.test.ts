// Passes the real errors of each supported library to `isUnavailable()`.

import { once } from 'node:events';
import { createRequire } from 'node:module';
import { createResolver, isUnavailable, type Resolver } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { allowWarning } from '@switchmaster/test-support/warnings';
import { type Cluster, type ClusterNode, eventually, startCluster, until } from '@switchmaster/testing';
import { createGlideClient } from '@switchmaster/valkey-glide';
import { Batch } from '@valkey/valkey-glide';
import type { Redis } from 'ioredis';
import type { RedisClientType } from 'redis';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { createFailoverClient } from '../../packages/node-redis/src/create-client.ts';
import type { Library } from '../../packages/node-redis/src/library.ts';

interface Client {
  readonly send: (...args: [string, ...string[]]) => Promise<unknown>;
  readonly transaction: () => Promise<unknown>;
  readonly close: () => void;
  /** Rejects with the next `error` event, for a library that retries without failing its commands. */
  readonly nextError?: () => Promise<unknown>;
}

interface Options {
  readonly timeoutMs?: number;
  readonly durable?: { readonly timeoutMs: number };
  readonly socketTimeoutMs?: number;
  /** Whether commands fail without a connection, instead of waiting for their timeout. */
  readonly fails?: 'at once' | 'after a retry';
}

type Create = (resolver: Resolver, options: Options) => Client;

const ignore = (): void => {};

/** Only the adapters depend on the other versions of their libraries. */
function load(adapter: string, name: string): unknown {
  return createRequire(new URL(`../../packages/${adapter}/package.json`, import.meta.url))(name);
}

function ioredis(name: string): Create {
  const { Redis: client } = load('ioredis', name) as { Redis: typeof Redis };
  return (resolver, { timeoutMs, socketTimeoutMs, fails, ...options }) => {
    const redis = createRedis(resolver, {
      ...options,
      client,
      commandTimeout: timeoutMs,
      socketTimeout: socketTimeoutMs,
      enableOfflineQueue: fails !== 'at once',
      ...((fails === 'after a retry' || socketTimeoutMs) && { maxRetriesPerRequest: 0, connectTimeout: 500 }),
    }).on('error', ignore);
    return {
      send: (...args) => redis.call(...args),
      transaction: () => redis.multi().incr('counter').exec(),
      close: () => redis.disconnect(),
    };
  };
}

function nodeRedis(name: string): Create {
  const library = load('node-redis', name) as Library;
  return (resolver, { timeoutMs, socketTimeoutMs, fails, ...options }) => {
    const client = createFailoverClient(library, resolver, {
      ...options,
      commandOptions: { timeout: timeoutMs, rejectInFlight: true },
      disableOfflineQueue: fails === 'at once',
      socket: {
        socketTimeout: socketTimeoutMs,
        ...(fails === 'after a retry' && { reconnectStrategy: false }),
      },
    } as object) as unknown as RedisClientType;
    client.on('error', ignore).connect().catch(ignore);
    return {
      send: (...args) => client.sendCommand(args),
      transaction: () => client.multi().incr('counter').exec(),
      close: () => void (client.isOpen && client.destroy()),
      nextError: () => once(client, 'ready'),
    };
  };
}

const glide: Create = (
  resolver,
  { socketTimeoutMs = 30_000, timeoutMs = socketTimeoutMs, durable, fails },
) => {
  const client = createGlideClient(resolver, {
    ...(durable && { durable }),
    requestTimeout: timeoutMs,
    masterTimeoutMs: fails ? 1000 : timeoutMs,
  });
  return {
    send: (...args) => client.customCommand(args),
    transaction: () => client.exec(new Batch(true).incr('counter'), true),
    close: () => client.close(),
  };
};

const libraries = {
  'ioredis 6': ioredis('ioredis'),
  'ioredis 5': ioredis('ioredis5'),
  iovalkey: ioredis('iovalkey'),
  'node-redis 6': nodeRedis('redis'),
  'node-redis 5': nodeRedis('redis5'),
  GLIDE: glide,
};

let cluster: Cluster;
let master: ClusterNode;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 600_000 });
  master = await cluster.master();
});
beforeEach(() => allowWarning(/is still waiting for/));
afterAll(() => cluster.stop());

async function errorOf(call: Promise<unknown>): Promise<unknown> {
  const [result] = await Promise.allSettled([call]);
  if (result.status === 'fulfilled') throw new Error(`The call has resolved with ${String(result.value)}`);
  return result.reason;
}

/** The errors of these calls for which `isUnavailable()` is false. */
async function otherErrors(...calls: Promise<unknown>[]): Promise<string[]> {
  const errors = await Promise.all(calls.map(errorOf));
  return errors.filter((error) => !isUnavailable(error)).map(String);
}

const one = (message: RegExp): unknown[] => [expect.stringMatching(message)];

async function configure(name: string, value: number | string, usual: number | string): Promise<void> {
  await master.command('CONFIG', 'SET', name, value);
  onTestFinished(async () => void (await master.command('CONFIG', 'SET', name, usual)));
}

describe.each(Object.entries(libraries))('with %s', (library, create) => {
  function open(options: Options, node?: { username: string; password: string }): Client {
    const resolver = createResolver({
      name: cluster.name,
      sentinels: cluster.sentinels,
      ...(node && { node }),
    });
    const client = create(resolver, options);
    onTestFinished(async () => {
      client.close();
      await resolver.close();
    });
    return client;
  }

  async function connect(options: Options = {}): Promise<Client> {
    const client = open(options);
    await eventually(() => client.send('PING'));
    return client;
  }

  describe('Redis is unavailable', () => {
    test('if the master has crashed, however the client gives up', async () => {
      const variants: Options[] = [{}, { fails: 'at once' }, { fails: 'after a retry' }];
      const clients = await Promise.all(variants.map((options) => connect({ ...options, timeoutMs: 1000 })));
      await cluster.kill(master);
      onTestFinished(async () => void (await cluster.restart(master)));
      // The first calls can be in flight when the client notices the crash.
      for (let round = 0; round < 2; round++)
        expect(
          await otherErrors(...clients.flatMap(({ send }) => [send('GET', 'a'), send('INCR', 'counter')])),
        ).toEqual([]);
    });

    test('if the master does not reply in time', async () => {
      const clients = [await connect({ socketTimeoutMs: 1000 })];
      // node-redis 5 has no timeout for a command that was sent.
      if (library !== 'node-redis 5') clients.push(await connect({ timeoutMs: 500 }));
      await cluster.freeze(master);
      onTestFinished(() => cluster.thaw(master));
      expect(
        await otherErrors(...clients.flatMap(({ send }) => [send('GET', 'a'), send('INCR', 'counter')])),
      ).toEqual([]);
    });

    test('if the connection is lost during a write', async () => {
      const { send } = await connect();
      const errors = otherErrors(send('BLPOP', 'list', '0'));
      const id = await until(
        async () => /^id=(\d+) .* cmd=blpop/m.exec((await master.command('CLIENT', 'LIST')) as string)?.[1],
      );
      await master.command('CLIENT', 'KILL', 'ID', id);
      expect(await errors).toEqual([]);
    });

    test('if the client closes', async () => {
      const { send, close } = await connect();
      const pending = send('BLPOP', 'list', '0');
      close();
      expect(await otherErrors(pending)).toEqual([]);
      expect(await otherErrors(send('GET', 'a'))).toEqual([]);
    });

    test('if no replica confirms a write', async () => {
      const { send, transaction } = await connect({ durable: { timeoutMs: 10 } });
      expect(await otherErrors(send('INCR', 'counter'), transaction())).toEqual([]);
    });

    test('if the master refuses writes without a replica', async () => {
      const { send, transaction } = await connect();
      await configure('min-replicas-to-write', 1, 0);
      const script = "return redis.call('INCR', 'counter')";
      expect(await otherErrors(send('INCR', 'counter'), send('EVAL', script, '0'), transaction())).toEqual(
        [],
      );
    });

    test('if the master is busy with a script', async () => {
      const { send, transaction } = await connect();
      await configure('lua-time-limit', 10, 5000);
      const script = master.command('EVAL', 'while true do end', 0).catch(ignore);
      onTestFinished(async () => void (await Promise.all([master.command('SCRIPT', 'KILL'), script])));
      await eventually(() => expect(master.command('PING')).rejects.toThrow('BUSY'));
      expect(await otherErrors(send('GET', 'a'), transaction())).toEqual([]);
    });
  });

  describe('Redis is not unavailable', () => {
    test('if a command is wrong', async () => {
      const { send } = await connect();
      await master.command('SET', 'text', 'tea');
      await send('XGROUP', 'CREATE', 'stream', 'group', '$', 'MKSTREAM').catch(ignore);
      expect(await otherErrors(send('LPUSH', 'text', 'a'))).toEqual(one(/WRONGTYPE/));
      expect(await otherErrors(send('INCR', 'text'))).toEqual(one(/not an integer/));
      expect(await otherErrors(send('GET'))).toEqual(one(/wrong number/));
      expect(await otherErrors(send('XGROUP', 'CREATE', 'stream', 'group', '$'))).toEqual(one(/BUSYGROUP/));
      expect(await otherErrors(send('EVALSHA', '0'.repeat(40), '0'))).toEqual(one(/No matching script/));
      expect(await otherErrors(send('EVAL', "return redis.error_reply('BUSY seat')", '0'))).toEqual(
        one(/seat/),
      );
    });

    test('if its memory is full', async () => {
      const { send, transaction } = await connect();
      await configure('maxmemory', 1, 0);
      expect(await otherErrors(send('INCR', 'counter'))).toEqual(one(/OOM/));
      expect(await otherErrors(transaction())).toEqual(one(/OOM|EXECABORT|ExecAbort/));
    });

    test('if it rejects the password', async () => {
      await master.command('ACL', 'SETUSER', 'app', 'on', '>secret');
      const { send, nextError } = open({}, { username: 'app', password: 'wrong' });
      expect(await otherErrors(nextError?.() ?? send('GET', 'a'))).toEqual(one(/WRONGPASS/));
    });

    test('if `durable` refuses a command', async () => {
      const { send } = await connect({ durable: { timeoutMs: 10 } });
      expect(await otherErrors(send('CLIENT', 'REPLY', 'SKIP'))).toEqual(one(/not supported/));
    });
  });
});
