import { startCluster } from '@switchmaster/testing';
import { Command } from 'commander';
import { clientSpec, clientSpecs } from '../clients/index.ts';
import { formatCount } from '../util/numbers.ts';
import { listOption, parseCommandLine, integerParser } from '../util/options.ts';
import { type Workload, type BusyOutcome, failOverUnder } from './workloads.ts';

const workloads: Readonly<Record<string, Workload>> = {
  500: { inFlight: 500, blockMs: 0 },
  5000: { inFlight: 5000, blockMs: 0 },
  50_000: { inFlight: 50_000, blockMs: 0 },
  '10ms': { inFlight: 50, blockMs: 10 },
  '100ms': { inFlight: 50, blockMs: 100 },
};
const workloadNames = Object.keys(workloads);
const clients = clientSpecs
  .filter(({ name, kind, startProxy }) => kind !== 'plain' && !startProxy && !name.includes('cache'))
  .map(({ name }) => name);
const defaultClients = ['switchmaster-ioredis6', 'switchmaster-node-redis6-default'];

const options = parseCommandLine(
  new Command('chaos busy')
    .description('Counts lost and rejected writes in planned failovers of a busy client process.')
    .addOption(
      listOption('--client <names>', 'clients to test', clients).default(
        defaultClients,
        defaultClients.join(', '),
      ),
    )
    .addOption(
      listOption(
        '--workload <names>',
        'writes in flight, or CPU time per event-loop iteration',
        workloadNames,
      ),
    )
    .option('--failovers <number>', 'failovers per client and workload', integerParser(1, 1000), 30),
).opts<{
  client: readonly string[];
  workload?: readonly string[];
  failovers: number;
}>();

/** Masters per set of sentinels. Each fails over once. */
const mastersPerCluster = 5;

for (const [title, workload] of Object.entries(workloads)) {
  if (options.workload?.includes(title) === false) continue;
  for (const client of options.client) {
    const outcomes = await runFailovers(client, workload);
    process.stdout.write(`${client}, ${title}: ${formatOutcomes(outcomes)}\n`);
    if (outcomes.some(({ lost, failed }) => lost + failed > 0)) process.exitCode = 1;
  }
}

async function runFailovers(client: string, workload: Workload): Promise<readonly BusyOutcome[]> {
  const outcomes: BusyOutcome[] = [];
  for (let remaining = options.failovers; remaining > 0; remaining -= mastersPerCluster) {
    const names = Array.from({ length: Math.min(mastersPerCluster, remaining) }, (_, n) => `master${n}`);
    await using cluster = await startCluster({ names, replicas: 1, downAfterMs: 5000 });
    for (const name of names) outcomes.push(await failOverUnder(cluster, name, clientSpec(client), workload));
  }
  return outcomes;
}

function formatOutcomes(outcomes: readonly BusyOutcome[]): string {
  const sum = (key: keyof BusyOutcome): string =>
    formatCount(outcomes.reduce((all, outcome) => all + outcome[key], 0));
  const withLoss = outcomes.filter(({ lost }) => lost > 0).length;
  const longestMs = formatCount(Math.max(...outcomes.map(({ maxStallMs }) => maxStallMs)));
  const writes = `${sum('acked')} acknowledged, ${sum('lost')} lost in ${withLoss} failovers, ${sum('failed')} rejected`;
  return `${outcomes.length} failovers, ${writes}; longest event-loop stall ${longestMs} ms`;
}
