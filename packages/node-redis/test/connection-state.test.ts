import { createResolver, type Resolver } from '@switchmaster/core';
import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Library } from '../src/library.ts';
import { createTestClient, createTestPool, libraries, type Client } from './harness.ts';
import { creators } from './sentinels.ts';

let cluster: Cluster;
let master: ClusterNode;
let resolver: Resolver;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 60_000 });
  master = await cluster.master();
  resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
});
beforeEach(async () => void (await master.command('FLUSHALL')));
afterAll(async () => {
  await resolver.close();
  await cluster.stop();
});

type Connect = (library: Library, options?: object) => Promise<Client>;

const kinds = {
  client: (library, options) => {
    const client = createTestClient(library, resolver, options);
    onTestFinished(() => client.destroy());
    return client.connect();
  },
  'client of a pool': async (library, options) => {
    const pool = createTestPool(library, resolver, options, { minimum: 2 });
    onTestFinished(() => pool.destroy());
    await pool.connect();
    return await new Promise(
      (resolve) => void pool.execute((one) => new Promise(() => resolve(one as Client))),
    );
  },
  'createSentinel()': async (library, options) => {
    const given = { name: cluster.name, sentinelRootNodes: cluster.sentinels, nodeClientOptions: options };
    const sentinel = creators(library).import(given);
    onTestFinished(() => sentinel.destroy());
    return (await sentinel.connect()) as unknown as Client;
  },
} satisfies Record<string, Connect>;

/** Sends each line when the one before it has settled, and returns the replies and the first words of the errors. */
async function send(
  client: { sendCommand(args: string[]): Promise<unknown> },
  ...lines: string[]
): Promise<unknown[]> {
  const outcomes = [];
  for (const line of lines) outcomes.push(await outcomeOf(client.sendCommand(line.split(' '))));
  return outcomes;
}

function outcomeOf(reply: Promise<unknown>): Promise<unknown> {
  return reply.catch((error: unknown) => (error as Error).message.split(' ')[0]);
}

/** Returns a function that kills the current connection, and resolves when the next one is ready. */
async function prepareLoss(client: Client): Promise<() => Promise<unknown>> {
  const id = await client.clientId();
  return () =>
    Promise.all([
      new Promise((resolve) => client.once('ready', resolve)),
      master.command('CLIENT', 'KILL', 'ID', id),
    ]);
}

/** As in a hold. */
function setPaused(client: Client, isPaused: boolean): void {
  (client as unknown as Record<string, () => void>)[isPaused ? '_pause' : '_unpause']?.();
}

describe.each(libraries)('%s', (_, library) => {
  describe.each(Object.entries(kinds))('%s: after a lost connection', (kind, connect: Connect) => {
    test.each([
      ['EXEC', 'EXECABORT'],
      ['DISCARD', 'OK'],
    ])('the rest of a transaction does not run, up to its %s', async (end, outcome) => {
      const client = await connect(library);
      const lose = await prepareLoss(client);
      await send(client, 'MULTI', 'INCR first');
      await lose();
      const pipeline = await outcomeOf(client.multi().incr('pipelined').execAsPipeline());
      const rest = await send(client, 'INCR second', end, 'INCR later');
      expect([pipeline, ...rest]).toEqual(['EXECABORT', 'EXECABORT', outcome, 1]);
      expect(await master.command('KEYS', '*')).toEqual(['later']);
    });

    test('EXEC returns null once if its WATCH was lost', async () => {
      const client = await connect(library);
      const lose = await prepareLoss(client);
      await send(client, 'WATCH stock');
      await lose();
      expect(await send(client, 'MULTI', 'INCR stock', 'EXEC')).toEqual(['OK', 'QUEUED', null]);
      expect(await send(client, 'MULTI', 'INCR stock', 'EXEC')).toEqual(['OK', 'QUEUED', [1]]);
    });

    test('a database from sendCommand() stays selected', async () => {
      const client = await connect(library, { database: 2 });
      const lose = await prepareLoss(client);
      await send(client, 'SELECT 3');
      await lose();
      expect(await client.clientInfo()).toMatchObject({ db: 3 });
    });

    test('a full queue runs in its database, and a rejected command does not run', async () => {
      const client = await connect(library, { database: 3, commandsQueueMaxLength: 5 });
      const lose = await prepareLoss(client);
      const outcomes = new Promise((resolve) =>
        client.once('reconnecting', () =>
          resolve(Promise.all(Array.from({ length: 6 }, () => client.incr('key').catch(String)))),
        ),
      );
      await lose();
      expect(await outcomes).toEqual([1, 2, 3, 4, 5, 'Error: The queue is full']);
      expect([await client.get('key'), await master.command('DBSIZE')]).toEqual(['5', 0]);
    });

    test('the tracked keys are invalidated', async () => {
      const client = await connect(library, { RESP: 3, emitInvalidate: true });
      const onInvalidate = vi.fn<(key: unknown) => void>();
      const lose = await prepareLoss(client.on('invalidate', onInvalidate));
      await lose();
      expect(onInvalidate.mock.calls).toEqual([[null]]);
    });

    test('WAIT does not confirm an earlier write', async () => {
      const client = await connect(library);
      const lose = await prepareLoss(client);
      await client.set('key', 'value');
      await lose();
      expect(await send(client, 'WAIT 1 0', 'SET key value', 'WAIT 1 0')).toEqual([0, 'OK', 1]);
    });

    test('it reconnects without any listeners', async () => {
      const client = await connect(library);
      const id = await client.clientId();
      for (const event of ['connect', 'ready', 'reconnecting', 'error', 'end'])
        client.removeAllListeners(event);
      await master.command('CLIENT', 'KILL', 'ID', id);
      await eventually(async () => expect(await client.clientId()).not.toBe(id));
    });

    // A sentinel object passes commands to its client only when that is ready.
    test.skipIf(kind === 'createSentinel()')(
      'a first subscription in RESP2 survives failed attempts',
      async () => {
        const client = await connect(library, { RESP: 2 });
        const lose = await prepareLoss(client);
        const refusing = vi.spyOn(resolver, 'connect').mockRejectedValue(new Error('refused'));
        onTestFinished(() => refusing.mockRestore());
        const messages: string[] = [];
        const subscribed = new Promise((resolve) =>
          client.once('error', () =>
            resolve(client.subscribe('orders', (message) => messages.push(message))),
          ),
        );
        const ready = lose();
        await eventually(() => refusing.mock.calls.length >= 3);
        refusing.mockRestore();
        await Promise.all([ready, subscribed]);
        await master.command('PUBLISH', 'orders', 'first');
        await eventually(() => expect(messages).toEqual(['first']));
      },
    );
  });

  test('a full queue takes no part of a batch, and the whole handshake of reset()', async () => {
    const client = (await kinds.client(library, { database: 3, commandsQueueMaxLength: 3 })).duplicate();
    onTestFinished(() => client.destroy());
    await client.connect();
    expect(client.options).toMatchObject({ commandsQueueMaxLength: 3 });
    const batch = client.multi().incr('key').incr('key');
    const calls = [
      client.incr('key'),
      client.incr('key'),
      batch.exec(),
      batch.execAsPipeline(),
      client.reset(),
    ];
    const full = 'Error: The queue is full';
    expect(await Promise.all(calls.map((call) => call.catch(String)))).toEqual([1, 2, full, full, undefined]);
    expect(await client.get('key')).toBe('2');
  });

  test.each([
    ['client', 'close'],
    ['client', 'destroy'],
    ['createSentinel()', 'close'],
  ] as const)(
    '%s: unsubscribing after %s() resolves, and applies to the next connect()',
    async (kind, end) => {
      const client = await kinds[kind](library, {});
      await client.subscribe('news', () => {});
      await client[end]();
      await Promise.all([client.unsubscribe('news'), client.pUnsubscribe('room:*')]);
      await client.connect();
      expect(await client.ping()).toBe('PONG');
      expect(await master.command('PUBLISH', 'news', 'message')).toBe(0);
    },
  );

  test('a pipeline that was never sent runs after a lost WATCH, but its transaction does not', async () => {
    const client = await kinds.client(library, {});
    const lose = await prepareLoss(client);
    await send(client, 'WATCH stock');
    setPaused(client, true);
    const pipeline = client.multi();
    for (const line of ['INCR visits', 'MULTI', 'INCR stock', 'EXEC']) pipeline.addCommand(line.split(' '));
    const replies = pipeline.execAsPipeline();
    await lose();
    expect(await replies).toEqual([1, 'OK', 'QUEUED', null]);
  });

  test.each([
    [['WATCH a'], ['WATCH b'], null],
    [['WATCH a'], ['SELECT 0'], null],
    [['WATCH a', 'UNWATCH', 'WATCH b'], [], null],
    [['WATCH a', 'MULTI', 'UNWATCH'], [], null],
    [['WATCH a'], ['UNWATCH', 'WATCH b'], [1]],
    [['WATCH'], [], [1]],
  ])('after %j, a lost connection and %j, a transaction returns %j', async (before, after, result) => {
    const client = await kinds.client(library, {});
    const lose = await prepareLoss(client);
    await send(client, ...before);
    await lose();
    const replies = await Promise.all(
      [...after, 'MULTI', 'INCR a', 'EXEC'].map((line) => send(client, line)),
    );
    expect(replies.flat().at(-1)).toEqual(result);
  });

  test('multi().exec() does not run if only one of its WATCH commands was lost', async () => {
    const client = await kinds.client(library, {});
    const lose = await prepareLoss(client);
    await send(client, 'WATCH a');
    await lose();
    const calls = [send(client, 'WATCH b'), client.multi().incr('a').exec()];
    await expect(Promise.all(calls)).rejects.toThrow('reconnected after WATCH');
    expect(await client.get('a')).toBeNull();
  });

  test.each([
    [['MULTI', 'MULTI'], 'EXECABORT'],
    [['MULTI', 'GET'], 'EXECABORT'],
    [['MULTI refused'], 1],
  ])('after the error reply in %j and a lost connection, a script returns %s', async (lines, outcome) => {
    const client = await kinds.client(library, {});
    const lose = await prepareLoss(client);
    await send(client, ...lines);
    await lose();
    expect(await send(client, 'EVAL return(1) 0')).toEqual([outcome]);
  });

  test('multi().exec() ends a transaction that sendCommand() has opened', async () => {
    const client = await kinds.client(library, {});
    const lose = await prepareLoss(client);
    await send(client, 'MULTI');
    await outcomeOf(client.multi().ping().exec());
    await lose();
    expect(await send(client, 'INCR later')).toEqual([1]);
  });

  test('a transaction that was never sent runs whole on the next connection', async () => {
    const client = await kinds.client(library, {});
    const lose = await prepareLoss(client);
    setPaused(client, true);
    const calls = ['MULTI', 'INCR key', 'EXEC'].map((line) => client.sendCommand(line.split(' ')));
    await lose();
    expect(await Promise.all(calls)).toEqual(['OK', 'QUEUED', [1]]);
  });

  test.each([0, 1])(
    'a transaction does not run if its command %i is aborted in the queue',
    async (aborted) => {
      const client = await kinds.client(library, {});
      const abort = new AbortController();
      setPaused(client, true);
      const calls = ['MULTI', 'INCR first', 'INCR second', 'EXEC', 'INCR later'].map((line, at) =>
        outcomeOf(client.sendCommand(line.split(' '), at === aborted ? { abortSignal: abort.signal } : {})),
      );
      abort.abort();
      setPaused(client, false);
      expect((await Promise.all(calls)).slice(-2)).toEqual(['EXECABORT', 1]);
      expect(await master.command('KEYS', '*')).toEqual(['later']);
    },
  );

  test.each([
    [['EXEC'], 'open'],
    [['DISCARD'], 'open'],
    [['RESET'], 'open'],
    [['INCR second', 'EXEC'], 'open'],
    [['EXEC'], 'closing'],
  ])(
    'no transaction stays open if %j times out in the queue of a client that is %s',
    async (lines, state) => {
      const client = await kinds.client(library, {});
      await send(client, 'MULTI', 'INCR first');
      setPaused(client, true);
      const calls = lines.map((line) => client.sendCommand(line.split(' '), { timeout: 1 }));
      const later = client.incr('later');
      const closed = state === 'closing' ? client.close() : undefined;
      expect(await Promise.allSettled(calls)).toMatchObject(lines.map(() => ({ status: 'rejected' })));
      setPaused(client, false);
      expect([await later, await closed]).toEqual([1, undefined]);
      expect(await master.command('KEYS', '*')).toEqual(['later']);
    },
  );

  test.each([
    [[], 1],
    [['INCR first'], 'EXECABORT'],
  ])('if MULTI is aborted with %j behind it, the next command returns %s', async (queued, outcome) => {
    const client = await kinds.client(library, {});
    const multi = outcomeOf(client.sendCommand(['MULTI'], { abortSignal: AbortSignal.abort() }));
    await Promise.all([multi, send(client, ...queued)]);
    expect(await send(client, 'INCR second')).toEqual([outcome]);
  });

  test('the rest of a transaction does not run if a full queue has rejected its start', async () => {
    const client = await kinds.client(library, { commandsQueueMaxLength: 1 });
    await Promise.all(['PING', 'MULTI', 'INCR first'].map((line) => send(client, line)));
    expect(await send(client, 'INCR second', 'EXEC', 'DBSIZE')).toEqual(['EXECABORT', 'EXECABORT', 0]);
  });

  test('an aborted EXEC does not discard the transaction before its own', async () => {
    const client = await kinds.client(library, {});
    await send(client, 'MULTI');
    const calls = ['INCR first', 'EXEC', 'MULTI', 'INCR second'].map((line) => send(client, line));
    await expect(client.sendCommand(['EXEC'], { abortSignal: AbortSignal.abort() })).rejects.toThrow('abort');
    expect((await Promise.all(calls)).flat()).toEqual(['QUEUED', [1], 'EXECABORT', 'EXECABORT']);
    expect(await client.keys('*')).toEqual(['first']);
  });

  test.each([
    ['PING', [1]],
    ['WATCH key', null],
  ])('after %s, a transaction that replaces an aborted one returns %j', async (first, result) => {
    const client = await kinds.client(library, {});
    await send(client, first, 'MULTI', 'INCR key');
    await outcomeOf(client.sendCommand(['INCR', 'key'], { abortSignal: AbortSignal.abort() }));
    expect(await send(client, 'MULTI', 'INCR key', 'EXEC')).toEqual(['OK', 'QUEUED', result]);
  });

  test('a lost transaction ends a few seconds after its first rejection, and not without one', async () => {
    const [slow, client] = [await kinds.client(library, {}), await kinds.client(library, {})];
    for (const one of [slow, client]) {
      const lose = await prepareLoss(one);
      await send(one, 'MULTI', 'INCR first');
      await lose();
    }
    expect(await send(client, 'INCR second')).toEqual(['EXECABORT']);
    await eventually(() => client.ping());
    expect(await send(client, 'EXEC', 'INCR later')).toEqual(['ERR', 1]);
    expect(await send(slow, 'INCR second', 'EXEC')).toEqual(['EXECABORT', 'EXECABORT']);
    expect(await master.command('KEYS', '*')).toEqual(['later']);
  });

  test("a pool's next user does not inherit an aborted transaction", async () => {
    const pool = createTestPool(library, resolver, {}, { minimum: 1, maximum: 1 });
    onTestFinished(() => pool.destroy());
    await pool.connect();
    const lose = await pool.execute((client) => prepareLoss(client as Client));
    await pool.execute(async (client) => [await send(client, 'MULTI', 'INCR first'), await lose()]);
    expect(await pool.incr('later')).toBe(1);
    const loseAgain = await pool.execute((client) => prepareLoss(client as Client));
    await send(pool, 'MULTI', 'INCR first');
    await loseAgain();
    expect(await send(pool, 'INCR second', 'INCR third', 'EXEC')).toEqual(Array(3).fill('EXECABORT'));
  });

  test('the client becomes ready if its connection breaks while `credentialsProvider` runs', async () => {
    let resume = (): void => {};
    const resumed = new Promise<void>((resolve) => (resume = resolve));
    const credentials = vi.fn<() => Promise<object>>().mockResolvedValue({});
    credentials.mockImplementationOnce(async () => {
      await master.command('CLIENT', 'KILL', 'TYPE', 'normal');
      await resumed;
      return {};
    });
    const connecting = vi.spyOn(resolver, 'connect');
    onTestFinished(() => connecting.mockRestore());
    const credentialsProvider = { type: 'async-credentials-provider', credentials };
    const client = createTestClient(library, resolver, { credentialsProvider }).on('error', () => {});
    onTestFinished(() => client.destroy());
    const calls = [client.connect(), client.incr('visits')];
    await eventually(async () =>
      expect(await connecting.mock.results[0]?.value).toMatchObject({ closed: true }),
    );
    await master.command('PING');
    resume();
    expect(await Promise.all(calls)).toEqual([client, 1]);
  });
});
