import { setTimeout as sleep } from 'node:timers/promises';
import { startCluster } from '@switchmaster/testing';
import { Command } from 'commander';
import { listOption, read, wholeNumber } from '../program/options.ts';
import { type ClientName, clientNames, crashUnder, playCrashes, type Toll, type Writing } from './crashes.ts';

const { kills, client } = read(
  new Command('chaos durable')
    .description('What crashes cost a client with `durable`, and one without.')
    .addOption(listOption('--client <names>', 'which clients', clientNames).default(['ioredis']))
    .option('--kills <number>', 'how many masters of each die', wholeNumber(1, 1000), 20),
).opts<{ kills: number; client: readonly ClientName[] }>();

const durable = { replicas: 1, timeoutMs: 500 };
/** How many masters of each client share their sentinels. */
const atOnce = 10;

for (const name of client) {
  const both: readonly Writing[] = [undefined, durable].map((one) => ({ client: name, durable: one }));
  const tolls: Toll[] = [];
  for (let left = kills; left > 0; left -= atOnce) {
    tolls.push(...(await playCrashes(both, Math.min(atOnce, left))));
    for (const writing of both) process.stdout.write(`${lineOf(tolls, writing)}\n`);
  }
  for (const priority of [100, 50])
    process.stdout.write(
      `${name}: a replica that is behind has replica-priority ${priority}, the other one 100: ${await playChoice(name, priority)} confirmed writes lost\n`,
    );
}

function lineOf(all: readonly Toll[], writing: Writing): string {
  const tolls = all.filter((one) => one.writing === writing);
  const sum = (what: 'acked' | 'lost' | 'failed'): number =>
    tolls.reduce((total, toll) => total + toll[what], 0);
  const losing = tolls.filter(({ lost }) => lost > 0).length;
  const name = `${writing.client}, ${writing.durable ? 'durable' : 'plain'}`;
  return `${name}: ${tolls.length} kills, ${sum('acked')} acknowledged, ${sum('lost')} of them lost in ${losing} kills, ${sum('failed')} rejected`;
}

/**
 * One of two replicas is cut off from the master, the other one confirms the writes. Then the master dies. Resolves with how many
 * confirmed writes the next master lacks. `priority` is the `replica-priority` of the replica that was cut off; the other one has
 * 100.
 */
async function playChoice(name: ClientName, priority: number): Promise<number> {
  await using cluster = await startCluster({ proxied: true });
  const old = await cluster.settled();
  const [behind] = await cluster.replicas();
  await behind?.command('CONFIG', 'SET', 'replica-priority', priority);
  const { lost } = await crashUnder(cluster, old, { client: name, durable }, async () => {
    cluster.proxy(old).blackholeExisting((source) => source === behind?.addresses.source);
    await sleep(300);
  });
  return lost;
}
