import { setTimeout as sleep } from 'node:timers/promises';
import { Command } from 'commander';
import { clientSpec } from '../clients/index.ts';
import { median } from '../util/numbers.ts';
import { parseCommandLine, integerParser } from '../util/options.ts';
import { failoverOf, runScenario } from '../scenario/run.ts';
import { partitioned, type Scenario, scenarioNamed } from '../scenario/scenarios.ts';

const { runs } = parseCommandLine(
  new Command('chaos partition')
    .description('Counts the writes that a client loses when it is partitioned off with the old master.')
    .option('--runs <number>', 'runs per configuration', integerParser(1, 100), 3),
).opts<{ runs: number }>();

/** The partition heals as soon as the majority side has a new master. */
const partition: Scenario = {
  ...scenarioNamed('S7b'),
  mode: 'moderate',
  fault: async (cluster, master) => {
    const [sentinel = master] = cluster.sentinelHandles;
    await cluster.isolate([master, sentinel], { clients: 'inside' });
    await cluster.masterAfter(master);
    await cluster.heal();
    await sleep(3000);
  },
};
const minReplicas: Scenario = {
  ...partition,
  cluster: { ...partitioned, nodeConfig: { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '1' } },
};
const clients = {
  none: clientSpec('switchmaster-ioredis6'),
  hold: clientSpec('switchmaster-ioredis6-minority'),
  WAIT: clientSpec('switchmaster-ioredis6-durable'),
};

const samples = new Map<string, Record<string, (number | undefined)[]>>();
for (let run = 0; run < runs; run++) {
  await measure(partition, ['none', 'hold', 'WAIT']);
  await measure(minReplicas, ['none', 'hold'], ', min-replicas');
}
for (const [label, byName] of samples)
  process.stdout.write(
    `${label}: ${Object.entries(byName)
      .map(([name, values]) => `${name} ${spread(values)}`)
      .join(', ')}\n`,
  );

/** Times are in milliseconds after the partition begins. */
async function measure(
  scenario: Scenario,
  names: readonly (keyof typeof clients)[],
  suffix = '',
): Promise<void> {
  const selected = names.map((name) => clients[name]);
  const scenarioRun = await runScenario({ scenario, clients: selected, mode: 'moderate' });
  const { results, faultAt } = scenarioRun;
  for (const [i, [writer, { acks, acked, lost, failed, hung }]] of [...(results ?? [])].entries()) {
    // Everything that the old master acknowledged during the partition is lost.
    const last = acks.findLast((ack) => ack.lost)?.at ?? faultAt;
    const held = writer.events.find((event) => event.kind === 'held' && event.reason === 'minority')?.at;
    const values = {
      acknowledgedForMs: last - faultAt,
      heldAfterMs: held && held - faultAt,
      replacedAfterMs: failoverOf(scenarioRun).promoted?.atMs,
      ...{ lost, failed, hung, acked },
    };
    const label = `${names[i]}${suffix}`;
    const byName = samples.get(label) ?? {};
    samples.set(label, byName);
    for (const [name, value] of Object.entries(values)) (byName[name] ??= []).push(value);
  }
}

/** Formats as `min / median / max`. */
function spread(values: readonly (number | undefined)[]): string {
  const known = values.filter((value) => value !== undefined);
  if (known.length === 0) return 'never';
  return [Math.min(...known), median(known), Math.max(...known)].map(Math.round).join(' / ');
}
