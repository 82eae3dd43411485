/**
 * Measures lost writes and write downtime of `switchmaster switchover` and of `SENTINEL FAILOVER`. If the server
 * (`REDIS_SERVER`) is Valkey 9, it also measures their coordinated variants.
 *
 * node scripts/source.mjs packages/cli/test/switchover-benchmark.ts [runs] [clients…]
 */
import { loadavg } from 'node:os';
import { supportsCoordinatedFailover } from '@switchmaster/test-support/server-version';
import { type Cluster, startCluster, type WriterStats } from '@switchmaster/testing';
import { cli, type ClientName, flagsOf, Load } from './switchover-support.ts';

type Method = (cluster: Cluster) => Promise<void>;

const sentinelFailover =
  (...args: readonly string[]): Method =>
  async (cluster) => {
    await cluster.sentinelCommand(0, 'SENTINEL', 'FAILOVER', cluster.name, ...args);
    await cluster.settled();
  };

const switchover =
  (...flags: readonly string[]): Method =>
  async (cluster) => {
    const { exitCode, stdout } = await cli(['switchover', '--yes', ...flags, ...flagsOf(cluster)]);
    if (exitCode !== 0) throw new Error(stdout);
  };

const methods: Readonly<Record<string, Method>> = {
  'SENTINEL FAILOVER': sentinelFailover(),
  'switchmaster switchover': switchover(),
  ...(supportsCoordinatedFailover && {
    'SENTINEL FAILOVER … COORDINATED': sentinelFailover('COORDINATED'),
    'switchmaster switchover --coordinated': switchover('--coordinated'),
  }),
};

async function measure(
  client: ClientName,
  name: string,
  method: Method,
  number: number,
): Promise<WriterStats> {
  // A coordinated switchover is refused below 3000.
  await using cluster = await startCluster(/coordinated/i.test(name) ? { downAfterMs: 3000 } : {});
  using load = await Load.start(cluster, client, { number });
  const old = await cluster.master();
  await method(cluster);
  const master = await cluster.masterAfter(old);
  await load.writer.more(100);
  return await load.finish(master);
}

function spread(values: readonly number[]): string {
  const sorted = values.toSorted((a, b) => a - b);
  return [sorted[0], sorted[sorted.length >> 1], sorted.at(-1)].join(' / ');
}

const [runs = '10', ...clients] = process.argv.slice(2);
console.log(`${runs} runs each, min / median / max`);
for (const client of (clients.length > 0 ? clients : ['ioredis', 'node-redis']) as ClientName[]) {
  for (const [name, method] of Object.entries(methods)) {
    const results: WriterStats[] = [];
    for (let number = 0; number < Number(runs); number++)
      results.push(await measure(client, name, method, number));
    const of = (key: 'acked' | 'lost' | 'failed' | 'hung' | 'longestGapMs'): string =>
      spread(results.map((one) => one[key]));
    console.log(
      `${client}, ${name}: lost ${of('lost')}, failed ${of('failed')}, hung ${of('hung')}, ` +
        `longest gap ${of('longestGapMs')} ms, acknowledged ${of('acked')}, load ${loadavg()[0]?.toFixed(1)}`,
      ...new Set(results.flatMap(({ errors }) => errors)),
    );
  }
}
