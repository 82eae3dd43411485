/* oxlint-disable eslint/no-console -- the benchmark prints its results */
import KeyvRedis from '@keyv/redis';
import { createResolver } from '@switchmaster/core';
import { startCluster } from '@switchmaster/testing';
import { createCache, type Cache } from 'cache-manager';
import { Keyv } from 'keyv';
import { createStore } from '../src/index.ts';
import { clientKinds } from '../test/clients.ts';

/**
 * Compares bulk operations with @keyv/redis on a healthy server: `pnpm bench:bulk [count...]` (default: 20,000 and
 * 100,000 entries). The order of the caches rotates, and the first round is a warm-up.
 */
const counts = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [20_000, 100_000];
const rounds = 5;

interface Row {
  readonly key: string;
  readonly value: { readonly id: number; readonly name: string };
}

/** Each step returns the number of wrong results. */
const steps: Record<string, (cache: Cache, rows: readonly Row[]) => Promise<number>> = {
  async mset(cache, rows) {
    await cache.mset([...rows]);
    return 0;
  },
  async mget(cache, rows) {
    const values = await cache.mget<Row['value']>(rows.map(({ key }) => key));
    return values.filter((value, at) => value?.id !== rows[at]?.value.id).length;
  },
  async wrap(cache, rows) {
    let calls = 0;
    await Promise.all(
      rows.map(({ key, value }) =>
        cache.wrap(key, () => {
          calls++;
          return value;
        }),
      ),
    );
    return calls;
  },
  async mdel(cache, rows) {
    await cache.mdel(rows.map(({ key }) => key));
    const left = await cache.mget(rows.map(({ key }) => key));
    return left.filter((value) => value !== undefined).length;
  },
};

// Without a replica, a busy machine cannot cause a failover.
await using cluster = await startCluster({ replicas: 0, sentinels: 1 });
const resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
const clients = await Promise.all(clientKinds.map(({ connect }) => connect(resolver)));
const peer = new KeyvRedis(`redis://127.0.0.1:${(await cluster.master()).port}`, { namespace: 'keyv' });
const caches: Record<string, Keyv> = {
  '@keyv/redis': new Keyv({ store: peer, namespace: 'keyv', useKeyPrefix: false }),
  'createStore()': createStore({ resolver, namespace: 'own' }),
  ...Object.fromEntries(
    clientKinds.map(({ name }, i) => [
      `createStore(), ${name} client`,
      createStore({ client: clients[i]?.client, resolver, namespace: name }),
    ]),
  ),
};

/** The milliseconds that each cache took for a step, one for each round. */
type Times = Record<string, Record<string, number[]>>;

for (const count of counts) {
  const rows = Array.from({ length: count }, (_, id) => ({
    key: `row:${id}`,
    value: { id, name: `row ${id}` },
  }));
  const times: Times = {};
  const cpuTimes: Times = {};
  let wrong = 0;
  for (let round = 0; round <= rounds; round++) {
    for (const [step, run] of Object.entries(steps)) {
      const names = Object.keys(caches);
      for (const name of [...names.slice(round % names.length), ...names.slice(0, round % names.length)]) {
        // Collect the previous cache's garbage outside the measurement.
        globalThis.gc?.();
        const cache = createCache({ stores: [caches[name] as Keyv], ttl: 600_000 });
        const [at, cpu] = [performance.now(), process.cpuUsage()];
        wrong += await run(cache, rows);
        const { user, system } = process.cpuUsage(cpu);
        if (round === 0) continue;
        record(times, name, step, performance.now() - at);
        record(cpuTimes, name, step, (user + system) / 1000);
      }
    }
  }
  console.log(`\n${count} entries: ${wrong} lost, missed or left over. Medians of ${rounds}, milliseconds`);
  console.table(medians(times));
  console.log('CPU time');
  console.table(medians(cpuTimes));
}

function record(times: Times, name: string, step: string, ms: number): void {
  ((times[name] ??= {})[step] ??= []).push(ms);
}

function medians(times: Times): Record<string, Record<string, number>> {
  const median = (all: number[]): number => Math.round(all.toSorted((a, b) => a - b)[all.length >> 1] ?? NaN);
  return Object.fromEntries(
    Object.entries(times).map(([name, ofSteps]) => [
      name,
      Object.fromEntries(Object.entries(ofSteps).map(([step, all]) => [step, median(all)])),
    ]),
  );
}

await Promise.all(Object.values(caches).map((store) => store.disconnect()));
for (const { end } of clients) end();
await resolver.close();
