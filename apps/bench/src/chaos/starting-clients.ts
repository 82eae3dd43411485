import { setTimeout as sleep } from 'node:timers/promises';
import { createResolver, type Resolver } from '@switchmaster/core';
import { type Cluster, startCluster, type WriterStats } from '@switchmaster/testing';
import { type ClientName, RunningClient } from './resolver-clients.ts';
import { type Random, seededRandom } from './random.ts';

export interface StartOptions {
  readonly client: readonly ClientName[];
  /** How many clients of each kind start in one failover. */
  readonly each: number;
  /** Whether one sentinel hangs throughout. */
  readonly hasHungSentinel: boolean;
}

export interface StartedClient {
  readonly client: ClientName;
  /** When it started, relative to `SENTINEL FAILOVER`. */
  readonly startMs: number;
  readonly firstCommandMs: number;
  readonly stats: WriterStats;
}

/** The result of one planned failover during which clients started. */
export interface StartRound {
  readonly seed: number;
  readonly hasHungSentinel: boolean;
  /** A client that started before the failover. If it loses writes too, replication has not kept up. */
  readonly control: StartedClient;
  readonly clients: readonly StartedClient[];
}

const failoverAtMs = 100;
const writesPerSecond = 100;

/** Runs one failover per seed on one deployment. */
export async function runStarts(
  seeds: Iterable<number>,
  options: StartOptions,
  onResult: (result: StartRound) => void,
): Promise<void> {
  await using cluster = await startCluster({ replicas: 1, downAfterMs: 10_000 });
  const [, , third] = cluster.sentinelHandles;
  if (options.hasHungSentinel && third) await cluster.freeze(third);
  for (const seed of seeds) onResult(await runRound(cluster, options, seed));
}

async function runRound(cluster: Cluster, options: StartOptions, seed: number): Promise<StartRound> {
  const random = seededRandom(seed);
  const old = await cluster.settled();
  await old.command('FLUSHALL');
  const resolvers: Resolver[] = [];
  const start = async (client: ClientName, startMs: number, id: number, shared?: Resolver) => {
    const startedAt = performance.now();
    const resolver = shared ?? newResolver(cluster, random, options);
    resolvers.push(resolver);
    const running = new RunningClient(client, resolver, `${seed}:${id}:`, writesPerSecond);
    await running.firstCommand();
    return { client, startMs, running, firstCommandMs: performance.now() - startedAt };
  };
  try {
    const control = await start('ioredis', -Infinity, 0);
    const names = options.client.flatMap((name) => Array.from({ length: options.each }, () => name));
    const [master, ...started] = await Promise.all([
      sleep(failoverAtMs).then(async () => {
        await cluster.failover(undefined, { via: random.int(0, options.hasHungSentinel ? 1 : 2) });
        return await cluster.masterAfter(old);
      }),
      ...names.map(async (name, index) => {
        // Half of the starts are close to the promotion. The announcement comes a second later.
        const startMs = random.int(-failoverAtMs, random.pick([350, 1400]));
        const shared = random.int(1, 5) === 1 ? resolvers[0] : undefined;
        await sleep(failoverAtMs + startMs);
        return await start(name, startMs, index + 1, shared);
      }),
    ]);
    const finish = async ({ running, ...rest }: typeof control): Promise<StartedClient> => {
      await running.writer.more(3);
      return { ...rest, stats: await running.finish(master) };
    };
    const [first, ...clients] = await Promise.all([finish(control), ...started.map(finish)]);
    return { seed, hasHungSentinel: options.hasHungSentinel, control: first, clients };
  } finally {
    await Promise.all(resolvers.map((resolver) => resolver.close()));
  }
}

/** Some resolvers know only one sentinel, as behind a load balancer. */
function newResolver(
  { name, sentinels }: Cluster,
  random: Random,
  { hasHungSentinel }: StartOptions,
): Resolver {
  const one = random.pick(sentinels.slice(0, hasHungSentinel ? 2 : 3));
  // A function of its own keeps the resolver from sharing connections, as if it were in a new process.
  return createResolver({
    name,
    sentinels: random.pick([sentinels, sentinels, [one]]),
    mapAddress: (address) => address,
  });
}
