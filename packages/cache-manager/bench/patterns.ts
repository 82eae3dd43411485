/* oxlint-disable eslint/no-console -- the benchmark prints its results */
import { startCluster } from '@switchmaster/testing';
import { SwitchmasterStore } from '../src/index.ts';

/** Measures `deleteByPattern()`: `pnpm bench:patterns [keys…]` (default: 100000 and 1000000). */
const sizes = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [100_000, 1_000_000];
const patterns = ['user:*00', 'user:*'];
const rounds = 3;
const fillScript =
  "for id = ARGV[1], ARGV[2] do redis.call('SET', 'cache::user:' .. id, string.rep('x', 100)) end";

await using cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
const master = await cluster.master();
const store = new SwitchmasterStore({
  resolver: { name: cluster.name, sentinels: cluster.sentinels },
  throwOnErrors: true,
});
await store.ready();

async function fill(size: number): Promise<void> {
  for (let first = 1; first <= size; first += 20_000)
    await master.command('EVAL', fillScript, '0', String(first), String(Math.min(size, first + 19_999)));
}

/** The heap growth includes garbage that has not been collected yet. */
async function measure(
  size: number,
  pattern: string,
): Promise<{ ms: number; heapMiB: number; deleted: number }> {
  await fill(size);
  globalThis.gc?.();
  const before = process.memoryUsage().heapUsed;
  let peak = before;
  const sampler = setInterval(() => (peak = Math.max(peak, process.memoryUsage().heapUsed)), 10);
  const start = performance.now();
  await store.deleteByPattern(pattern).finally(() => clearInterval(sampler));
  const ms = performance.now() - start;
  return { ms, heapMiB: (peak - before) / 2 ** 20, deleted: size - Number(await master.command('DBSIZE')) };
}

console.log(`| keys | deleted | time, median of ${rounds} | peak heap growth |\n| --- | --- | --- | --- |`);
for (const size of sizes) {
  for (const pattern of patterns) {
    const results = [];
    while (results.length < rounds) results.push(await measure(size, pattern));
    const median = results.toSorted((one, other) => one.ms - other.ms)[Math.floor(rounds / 2)];
    const heapMiB = Math.max(...results.map((result) => result.heapMiB));
    console.log(`| ${size} | ${median?.deleted} | ${median?.ms.toFixed(0)} ms | ${heapMiB.toFixed(0)} MiB |`);
  }
}
await store.disconnect();
