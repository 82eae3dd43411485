import { Command } from 'commander';
import { formatCount } from '../util/numbers.ts';
import { integerParser, listOption, parseCommandLine } from '../util/options.ts';
import { type ClientName, resolverClients } from './resolver-clients.ts';
import { runSideBySide } from './side-by-side.ts';
import { runStarts, type StartedClient, type StartRound } from './starting-clients.ts';

const names = Object.keys(resolverClients);
const options = parseCommandLine(
  new Command('chaos starts')
    .description(
      'Starts clients at random moments of planned failovers, and counts their lost writes. In every second cluster, a sentinel hangs.',
    )
    .addOption(listOption('--client <names>', 'clients to test', names).default(names, 'all'))
    .option('--failovers <number>', 'number of failovers', integerParser(1), 20)
    .option('--each <number>', 'clients of each kind per failover', integerParser(1, 100), 2)
    .option('--seed <number>', 'seed of the first failover', integerParser(0), 1)
    .option('--clusters <number>', 'clusters to run in parallel', integerParser(1, 16), 4),
).opts<{ client: readonly ClientName[]; failovers: number; each: number; seed: number; clusters: number }>();

const rounds: StartRound[] = [];
try {
  await runSideBySide(options, (seeds, index) =>
    runStarts(seeds, { ...options, hasHungSentinel: index % 2 === 1 }, (round) => {
      rounds.push(round);
      process.stderr.write(`${formatRound(round)}\n`);
    }),
  );
} finally {
  process.stdout.write(`${formatSummary().join('\n')}\n`);
}
if (rounds.some((round) => violations(round).length > 0)) process.exitCode = 1;

function violations({ control, clients }: StartRound): StartedClient[] {
  return [control, ...clients].filter(({ stats }) => stats.lost + stats.hung > 0);
}

function formatRound(round: StartRound): string {
  const losses = violations(round).map((one) => {
    const who = one === round.control ? 'control' : `${one.client} at ${one.startMs} ms`;
    return `; ${who}: ${one.stats.lost} lost, ${one.stats.hung} hung`;
  });
  return `${losses.length > 0 ? 'FAILED' : 'ok    '} seed ${round.seed}${losses.join('')}`;
}

function formatSummary(): string[] {
  const all = rounds.flatMap(({ clients }) => clients);
  const times = [false, true].flatMap((isHung) => {
    const matching = rounds.filter(({ hasHungSentinel }) => hasHungSentinel === isHung);
    const before = formatTimes(matching.map(({ control }) => control));
    const during = formatTimes(matching.flatMap(({ clients }) => clients));
    const title = `First command, ${isHung ? 'one hung sentinel' : 'all sentinels up'}`;
    return matching.length > 0 ? [`${title}: ${before} before a failover, ${during} during one`] : [];
  });
  return [
    `${rounds.length} failovers`,
    formatTotals(
      'control',
      rounds.map(({ control }) => control),
    ),
    ...options.client.map((name) =>
      formatTotals(
        name,
        all.filter(({ client }) => client === name),
      ),
    ),
    ...times,
  ];
}

function formatTotals(name: string, clients: readonly StartedClient[]): string {
  const sum = (key: 'acked' | 'lost' | 'failed' | 'hung'): string =>
    formatCount(clients.reduce((total, { stats }) => total + stats[key], 0));
  return `${name}: ${clients.length} starts, ${sum('acked')} acknowledged, ${sum('lost')} lost, ${sum('failed')} rejected, ${sum('hung')} hung`;
}

function formatTimes(clients: readonly StartedClient[]): string {
  const times = clients.map(({ firstCommandMs }) => Math.round(firstCommandMs)).toSorted((a, b) => a - b);
  return `median ${times[Math.floor(times.length / 2)]} ms (max ${times.at(-1)})`;
}
