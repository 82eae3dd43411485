import { setTimeout as sleep } from 'node:timers/promises';
import { startCluster } from '@switchmaster/testing';
import { Command } from 'commander';
import { listOption, parseCommandLine, integerParser } from '../util/options.ts';
import {
  type ClientName,
  clientNames,
  crashWhileWriting,
  runCrashes,
  type CrashStats,
  type WriterSetup,
} from './crashes.ts';

const { kills, client } = parseCommandLine(
  new Command('chaos durable')
    .description('Counts the writes lost in master crashes, with and without `durable`.')
    .addOption(listOption('--client <names>', 'clients to test', clientNames).default(['ioredis']))
    .option('--kills <number>', 'masters to kill per client', integerParser(1, 1000), 20),
).opts<{ kills: number; client: readonly ClientName[] }>();

const durable = { replicas: 1, timeoutMs: 500 };
/** Masters per client that share one set of sentinels. */
const mastersPerCluster = 10;

for (const name of client) {
  const both: readonly WriterSetup[] = [undefined, durable].map((option) => ({
    client: name,
    durable: option,
  }));
  const results: CrashStats[] = [];
  for (let remaining = kills; remaining > 0; remaining -= mastersPerCluster) {
    results.push(...(await runCrashes(both, Math.min(mastersPerCluster, remaining))));
    for (const setup of both) process.stdout.write(`${formatResults(results, setup)}\n`);
  }
  for (const priority of [100, 50])
    process.stdout.write(
      `${name}: lagging replica with replica-priority ${priority}, in-sync replica with 100: ${await crashWithLaggingReplica(name, priority)} confirmed writes lost\n`,
    );
}

function formatResults(all: readonly CrashStats[], setup: WriterSetup): string {
  const results = all.filter((result) => result.setup === setup);
  const sum = (key: 'acked' | 'lost' | 'rejected'): number =>
    results.reduce((total, result) => total + result[key], 0);
  const withLoss = results.filter(({ lost }) => lost > 0).length;
  const name = `${setup.client}, ${setup.durable ? 'durable' : 'plain'}`;
  return `${name}: ${results.length} kills, ${sum('acked')} acknowledged, ${sum('lost')} of them lost in ${withLoss} kills, ${sum('rejected')} rejected`;
}

/**
 * Disconnects one of two replicas from the master, lets the other confirm the writes, and kills the master.
 * Returns the number of confirmed writes missing on the new master. `priority` is the `replica-priority` of
 * the disconnected replica; the other has 100.
 */
async function crashWithLaggingReplica(name: ClientName, priority: number): Promise<number> {
  await using cluster = await startCluster({ proxied: true });
  const old = await cluster.settled();
  const [lagging] = await cluster.replicas();
  await lagging?.command('CONFIG', 'SET', 'replica-priority', priority);
  const { lost } = await crashWhileWriting(cluster, old, { client: name, durable }, async () => {
    cluster.proxy(old).blackholeExisting((source) => source === lagging?.addresses.source);
    await sleep(300);
  });
  return lost;
}
