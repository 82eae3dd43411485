import { Command } from 'commander';
import { formatCount } from '../util/numbers.ts';
import { integerParser, listOption, parseCommandLine } from '../util/options.ts';
import { runSideBySide } from './side-by-side.ts';
import { runStalledFailovers, stallClients, type StalledFailover } from './stalled-failovers.ts';

const names = Object.keys(stallClients);
const options = parseCommandLine(
  new Command('chaos stalls')
    .description(
      'Runs planned failovers while the client process is stopped or busy for 20 ms to 5 s, and counts the lost, resent, duplicated and rejected writes.',
    )
    .addOption(listOption('--client <names>', 'clients to test', names).default(names, 'all'))
    .option('--failovers <number>', 'number of failovers', integerParser(1), 30)
    .option('--seed <number>', 'seed of the first stall', integerParser(0), 1)
    .option('--clusters <number>', 'clusters to run in parallel', integerParser(1, 16), 2),
).opts<{ client: readonly string[]; failovers: number; seed: number; clusters: number }>();

const results: StalledFailover[] = [];
try {
  await runSideBySide(options, (seeds) =>
    runStalledFailovers(seeds, options.client, (result) => {
      results.push(result);
      process.stderr.write(`${formatFailover(result)}\n`);
    }),
  );
} finally {
  for (const client of options.client) process.stdout.write(`${formatTotals(client)}\n`);
}
if (results.some(isViolation)) process.exitCode = 1;

function isViolation({ clients }: StalledFailover): boolean {
  return clients.some(({ stats }) => stats.lost + stats.hung > 0);
}

function formatFailover(result: StalledFailover): string {
  const { kind, startMs, durationMs } = result.stall;
  const losses = result.clients.flatMap(({ client, stats: { lost, hung } }) =>
    lost + hung > 0 ? [`; ${client} ${lost} lost, ${hung} hung`] : [],
  );
  const stall = `${kind} for ${durationMs} ms at ${startMs} ms`;
  return `${isViolation(result) ? 'FAILED' : 'ok    '} seed ${result.seed}: ${stall}${losses.join('')}`;
}

function formatTotals(client: string): string {
  const rows = results
    .flatMap(({ clients }) => clients)
    .filter((row) => row.client === client)
    .map(({ stats, resent, duplicated }) => ({ ...stats, resent, duplicated }));
  const sum = (key: 'acked' | 'lost' | 'resent' | 'duplicated' | 'failed' | 'hung'): string =>
    formatCount(rows.reduce((total, row) => total + row[key], 0));
  const counts = `${sum('lost')} lost, ${sum('resent')} resent, ${sum('duplicated')} duplicated, ${sum('failed')} rejected, ${sum('hung')} hung`;
  const errors = [...new Set(rows.flatMap((row) => row.errors.map((text) => text.replaceAll(/\d+/g, 'N'))))];
  return [`${client}: ${rows.length} failovers, ${sum('acked')} acknowledged, ${counts}`, ...errors].join(
    '\n  ',
  );
}
