// Runs each cell of the README's table "Which client to create" through a crash and a hang.

import { readFile } from 'node:fs/promises';
import { runInThisContext } from 'node:vm';
import { createResolver, isSwitchmasterError, type Resolver } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { createClient } from '@switchmaster/node-redis';
import { allowWarning, waitingWarning } from '@switchmaster/test-support/warnings';
import { type Cluster, type ClusterNode, eventually, startCluster } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';

type Outcome = 'runs once' | 'in doubt' | 'lost' | 'fails';

interface Promises {
  /** A write that the master has run, and that no replica has. */
  readonly unreplicated: Outcome;
  /** A write that the master has received, and not run. */
  readonly inFlight: Outcome;
  readonly inOutage: Outcome;
}

/** Such a write is resent if the replication offsets prove that the new master lacks it. */
const notLost = expect.toBeOneOf(['in doubt', 'runs once']) as Outcome;

const quickUse = 'Calls that must fail quickly';
const promises: Readonly<Record<string, Promises>> = {
  'Your own commands': { unreplicated: 'lost', inFlight: 'in doubt', inOutage: 'runs once' },
  'Writes that must survive a crash': {
    unreplicated: notLost,
    inFlight: 'in doubt',
    inOutage: 'runs once',
  },
  'A library, such as socket.io': {
    unreplicated: 'lost',
    inFlight: 'runs once',
    inOutage: 'runs once',
  },
  "A queue's worker": { unreplicated: notLost, inFlight: 'runs once', inOutage: 'runs once' },
  [quickUse]: { unreplicated: 'lost', inFlight: 'fails', inOutage: 'fails' },
};

const readme = await readFile(new URL('../../README.md', import.meta.url), 'utf8');
const table = readme.split('<!-- clients -->\n\n')[1]?.split('\n\n')[0] ?? '';
const rows = [...table.matchAll(/^\| (.*?) +\| `(\{.*?\})` +\| `(\{.*?\})` +\|$/gm)];
const cells = rows.flatMap(([, use = '', ioredis = '', nodeRedis = '']) => [
  { use, name: `${use}, ioredis`, connect: connectIoredis, options: ioredis },
  { use, name: `${use}, node-redis`, connect: connectNodeRedis, options: nodeRedis },
]);

type Increment = (key: string) => Promise<unknown>;

const ignore = (): void => {};

function connectIoredis(resolver: Resolver, options: object): Promise<Increment> {
  const redis = createRedis(resolver, options).on('error', ignore);
  onTestFinished(() => redis.disconnect());
  return Promise.resolve((key) => redis.incr(key));
}

async function connectNodeRedis(resolver: Resolver, options: object): Promise<Increment> {
  const client = await createClient(resolver, options).on('error', ignore).connect();
  onTestFinished(() => client.destroy());
  return (key) => client.incr(key);
}

interface Write {
  readonly use: string;
  readonly key: string;
  /** Resolves with the error, if there is one. */
  readonly settled: Promise<unknown>;
}

/** Connects one client for each cell. The returned function starts one write on each. */
async function connectAll(resolver: Resolver): Promise<(label: string) => Write[]> {
  const clients = await Promise.all(
    cells.map(async ({ use, name, connect, options }) => {
      const increment = await connect(resolver, runInThisContext(`(${options})`) as object);
      await eventually(() => increment('connected'));
      return { use, name, increment };
    }),
  );
  return (label) =>
    clients.map(({ use, name, increment }) => {
      const key = `${name}: ${label}`;
      return { use, key, settled: increment(key).then(ignore, (error: unknown) => error) };
    });
}

async function outcomeOf({ use, key, settled }: Write, master: ClusterNode): Promise<string> {
  const error = await settled;
  const runs = Number(await master.command('GET', key));
  if (error === undefined) return ['lost', 'runs once'][runs] ?? 'runs twice';
  if (runs > 0) return 'fails, and runs';
  return use !== quickUse && isSwitchmasterError(error) && error.code === 'IN_DOUBT' ? 'in doubt' : 'fails';
}

async function setOnReplicas(replicas: readonly ClusterNode[], masterauth: string): Promise<void> {
  for (const replica of replicas) await replica.command('CONFIG', 'SET', 'masterauth', masterauth);
}

const quickOnes = (writes: readonly Write[]): Promise<unknown> =>
  Promise.all(writes.filter(({ use }) => use === quickUse).map(({ settled }) => settled));

/** Each starts the writes, and makes the master fail before it runs them. */
const faults = {
  async crash(cluster: Cluster, master: ClusterNode, write: () => Write[]): Promise<Write[]> {
    await master.command('CLIENT', 'PAUSE', '60000', 'WRITE');
    const writes = write();
    await quickOnes(writes);
    await cluster.kill(master);
    return writes;
  },
  async hang(cluster: Cluster, master: ClusterNode, write: () => Write[]): Promise<Write[]> {
    await cluster.freeze(master);
    return write();
  },
};

test('the table has a row for each use', () => {
  expect(rows.map(([, use]) => use)).toEqual(Object.keys(promises));
});

test.each(['crash', 'hang'] as const)('each client does in a %s what the guide says', async (fault) => {
  allowWarning(waitingWarning);
  // No failover starts until the quick calls have failed.
  const cluster = await startCluster({ replicas: 2, sentinels: 1, downAfterMs: 120_000 });
  onTestFinished(() => cluster.stop());
  const resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  onTestFinished(() => resolver.close());
  const [old, replicas] = [await cluster.master(), await cluster.replicas()];
  // A durable write blocks its client, so the unreplicated writes have their own clients.
  const [first, second] = [await connectAll(resolver), await connectAll(resolver)];

  // With a wrong password, the replicas cannot reconnect.
  await setOnReplicas(replicas, 'wrong');
  await old.command('CLIENT', 'KILL', 'TYPE', 'replica');
  const unreplicated = first('unreplicated');
  await eventually(async () =>
    expect(await old.command('EXISTS', ...unreplicated.map(({ key }) => key))).toBe(cells.length),
  );
  const inFlight = await faults[fault](cluster, old, () => second('inFlight'));
  await quickOnes(inFlight);
  await eventually(() => expect(resolver.diagnose()).toBeDefined());
  const inOutage = second('inOutage');
  await quickOnes(inOutage);

  await setOnReplicas(replicas, '');
  await cluster.sentinelCommand(0, 'SENTINEL', 'SET', cluster.name, 'down-after-milliseconds', '3000');
  const master = await cluster.masterAfter(old);

  for (const [kind, writes] of Object.entries({ unreplicated, inFlight, inOutage })) {
    const outcomes = await Promise.all(
      writes.map(async (write) => [write.key, await outcomeOf(write, master)]),
    );
    expect
      .soft(outcomes)
      .toEqual(writes.map(({ use, key }) => [key, promises[use]?.[kind as keyof Promises]]));
  }
  await eventually(async () => {
    for (const write of [...first(crypto.randomUUID()), ...second(crypto.randomUUID())])
      expect([write.key, await outcomeOf(write, master)]).toEqual([write.key, 'runs once']);
  });
});
