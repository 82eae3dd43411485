/**
 * Measures the failovers per crash and the acknowledged writes that ioredis loses, with and without the guard.
 *
 * node scripts/source.mjs packages/cli/test/guard-benchmark.ts [crashes] [down-after-milliseconds…]
 */
import { loadavg } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { createResolver } from '@switchmaster/core';
import { startCluster } from '@switchmaster/testing';
import { Load } from './switchover-support.ts';

/** Long enough for any follow-up failover to happen. */
const aftermathMs = 6000;

interface Outcome {
  readonly failovers: number;
  readonly lost: number;
}

async function crash(downAfterMs: number, guard: boolean): Promise<Outcome> {
  await using cluster = await startCluster({ downAfterMs });
  const { name, sentinels } = cluster;
  await using resolver = createResolver({ name, sentinels, guard });
  await resolver.master();
  await using observer = await cluster.observe();
  using load = await Load.start(cluster, 'ioredis', { perSecond: 200 });
  const old = await cluster.master();
  await cluster.kill(old);
  await cluster.masterAfter(old);
  await sleep(aftermathMs);
  const { lost } = await load.finish(await cluster.master());
  const failovers = observer.events.filter(({ channel }) => channel === '+selected-slave').length;
  return { failovers, lost };
}

const [crashes = '10', ...times] = process.argv.slice(2);
for (const downAfterMs of times.length > 0 ? times.map(Number) : [200, 500, 1000, 5000, 30_000]) {
  for (const guard of downAfterMs > 5000 ? [true] : [false, true]) {
    const outcomes: Outcome[] = [];
    for (let i = 0; i < Number(crashes); i++) outcomes.push(await crash(downAfterMs, guard));
    const of = (key: keyof Outcome): string => outcomes.map((one) => one[key]).join(' ');
    console.log(
      `down-after ${downAfterMs}, ${guard ? 'with' : 'without'} the guard: failovers ${of('failovers')}; lost ${of('lost')}; load ${loadavg()[0]?.toFixed(1)}`,
    );
  }
}
