import { execFileSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { serverBinary } from '@switchmaster/testing';
import { Command } from 'commander';
import { clientSpec } from '../clients/index.ts';
import type { Outcome } from '../production/application.ts';
import { type Procedure, procedureNames } from '../production/procedures.ts';
import { runPlannedFailovers } from '../production/run.ts';
import { build } from '../util/build.ts';
import { formatCount, median, sumOf } from '../util/numbers.ts';
import { integerParser, listOption, parseCommandLine } from '../util/options.ts';
import { colorsOf, renderTable } from '../util/terminal.ts';
import { runSideBySide } from './side-by-side.ts';

const clients = ['ioredis6', 'node-redis6-default', 'valkey-glide', 'proxy', 'cache-manager'].map((name) =>
  clientSpec(`switchmaster-${name}`),
);
const problems = ['lost', 'duplicated', 'rejected', 'closed', 'missed'] as const;
/** A deployment whose failover fails is replaced, at most this many times. */
const maxRestarts = 3;
/** The TLS handshakes of one deployment's failover keep a core busy. */
const defaultClusters = Math.min(4, availableParallelism());

const command = new Command('chaos planned')
  .description(
    'Runs planned failovers on the production deployment, and counts lost, duplicated and rejected writes, closed clients, missed reads and alerts.',
  )
  .addOption(listOption('--kind <names>', 'kinds of failover', procedureNames).default(procedureNames, 'all'))
  .option('--failovers <number>', 'failovers of each kind', integerParser(1, 1000), 10)
  .option('--rate <number>', 'writes and reads per second per client', integerParser(1, 5000), 50)
  .option('--clusters <number>', 'deployments to run in parallel', integerParser(1, 16), defaultClusters)
  .option('--valkey <path>', 'Valkey 9 or later, for the kind "coordinated" (default: the usual server)');
const {
  kind: kinds,
  valkey,
  rate,
  ...counts
} = parseCommandLine(command).opts<{
  kind: readonly Procedure[];
  failovers: number;
  clusters: number;
  rate: number;
  valkey?: string;
}>();

if (kinds.includes('coordinated') && !hasCoordinatedFailover(valkey ?? serverBinary()))
  command.error(
    'error: "coordinated" needs Valkey 9 or later. Pass --valkey, or select other kinds with --kind.',
  );
if (kinds.includes('switchover')) build();
for (const procedure of kinds) {
  const outcomes: Outcome[] = [];
  await runSideBySide({ ...counts, seed: 1 }, (numbers) => runDeployment(procedure, numbers, outcomes));
  process.stdout.write(`\n${formatTotals(procedure, outcomes)}\n`);
  if (outcomes.some((outcome) => problemsOf(outcome).length > 0)) process.exitCode = 1;
}

async function runDeployment(
  procedure: Procedure,
  numbers: Iterable<number>,
  outcomes: Outcome[],
): Promise<void> {
  const run = {
    procedure,
    rate,
    processes: [clients],
    server: procedure === 'coordinated' ? valkey : undefined,
  };
  for (let restarts = 0; restarts <= maxRestarts; restarts++) {
    try {
      return await runPlannedFailovers(numbers, run, (round, number) => {
        outcomes.push(...round);
        for (const outcome of round) process.stderr.write(`${formatFailover(procedure, number, outcome)}\n`);
      });
    } catch (error) {
      process.stderr.write(
        `error: ${procedure}: ${error instanceof Error ? error.message : String(error)}\n`,
      );
      process.exitCode = 1;
    }
  }
}

function hasCoordinatedFailover(server: string): boolean {
  const version = execFileSync(server, ['--version'], { encoding: 'utf8' });
  return Number(/^Valkey server v=(\d+)/.exec(version)?.[1]) >= 9;
}

function problemsOf(outcome: Outcome): string[] {
  const byClient = outcome.clients.flatMap((one) => {
    const found = problems.filter((name) => one[name] > 0).map((name) => `${one[name]} ${name}`);
    return found.length === 0 ? [] : [`${one.client}: ${[...found, ...one.errors].join(', ')}`];
  });
  return [...byClient, ...outcome.alerts];
}

function formatFailover(procedure: Procedure, number: number, outcome: Outcome): string {
  const found = problemsOf(outcome);
  const title = `${procedure} ${number}, longest event-loop stall ${formatCount(outcome.maxStallMs)} ms`;
  return [`${found.length > 0 ? 'FAILED' : 'ok    '} ${title}`, ...found].join('\n         ');
}

function formatTotals(procedure: Procedure, outcomes: readonly Outcome[]): string {
  const rows = clients.map(({ name }) => {
    const own = outcomes.flatMap((outcome) => outcome.clients).filter(({ client }) => client === name);
    const totals = (['acked', ...problems] as const).map((key) => sumOf(own, (one) => one[key]));
    const pauses = (['writePauseMs', 'readPauseMs'] as const).map((key) =>
      median(own.map((one) => one[key] ?? Infinity)),
    );
    return [name, ...[...totals, ...pauses].map(formatCount)];
  });
  const headings = ['client', 'acknowledged', ...problems, 'median write pause', 'median read pause'];
  const withAlerts = outcomes.filter(({ alerts }) => alerts.length > 0).length;
  return [
    `${procedure}: ${outcomes.length} of ${counts.failovers} failovers completed, ${withAlerts} with an alert`,
    renderTable(rows, { headings, textColumns: 1, gap: 2, colors: colorsOf(process.stdout) }),
  ].join('\n');
}
