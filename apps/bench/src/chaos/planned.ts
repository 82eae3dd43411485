import { execFileSync } from 'node:child_process';
import { serverBinary } from '@switchmaster/testing';
import { Command, Option } from 'commander';
import type { ProcessSpec } from '../production/application-process.ts';
import { formatComparison, formatRound, formatTotals } from '../production/format.ts';
import { type FaultKind, faultKinds, planRound } from '../production/plan.ts';
import { buildRelease, current, type Release } from '../production/release.ts';
import type { RoundResult } from '../production/round.ts';
import { runRounds } from '../production/run.ts';
import { disturbancesOf, regressionsOf, violationsOf } from '../production/verdict.ts';
import { blockedWorker } from '../production/workloads.ts';
import { integerParser, listOption, parseCommandLine } from '../util/options.ts';
import { colorsOf } from '../util/terminal.ts';

interface Options {
  readonly kind?: readonly FaultKind[];
  readonly against?: readonly string[];
  readonly failovers: number;
  readonly first: number;
  readonly keys: number;
  readonly rate: number;
  readonly clusters: number;
  readonly stalls?: number;
  readonly demoteEarly: boolean;
  readonly busy: boolean;
  readonly trace: boolean;
  readonly valkey?: string;
}

const command = new Command('chaos planned')
  .description(
    'Runs failovers, crashes, hangs and restarts on the deployment of docs/production.md, and counts lost, duplicated and rejected writes, closed clients and missed reads.',
  )
  .addOption(listOption('--kind <names>', 'faults, by default all that the server supports', faultKinds))
  .option(
    '--against <commit>',
    "also run this commit's clients, and compare (repeatable)",
    (commit: string, others: string[] | undefined) => [...new Set(others).add(commit)],
  )
  .option('--failovers <number>', 'faults of each kind', integerParser(1, 1000), 6)
  .option('--first <number>', 'number of the first fault, which is also its seed', integerParser(1), 1)
  .option('--keys <number>', 'size of the dataset', integerParser(0), 1_000_000)
  .option('--rate <number>', 'writes and reads per second per client', integerParser(1, 5000), 50)
  .option('--clusters <number>', 'deployments to run in parallel', integerParser(1, 16), 1)
  .addOption(
    new Option('--stalls [ms]', 'stall the applications and the proxies in each fault, for at most this long')
      // Together with a failover's pause, a longer stall exceeds the libraries' own timeouts of five seconds.
      .preset('2000')
      .argParser(integerParser(20, 5000)),
  )
  .option('--demote-early', 'do not wait ten seconds for the sentinels to demote an old master', false)
  .option('--busy', 'the machine may stall processes: accept what --stalls accepts', false)
  .option('--trace', 'print the events of every process in every fault', false)
  .option('--valkey <path>', 'Valkey 9 or later, for the kind "coordinated" (default: the usual server)');
const options = parseCommandLine(command).opts<Options>();
const { against = [], valkey, failovers } = options;

const canCoordinate = hasCoordinatedFailover(valkey ?? serverBinary());
const kinds = options.kind ?? faultKinds.filter((kind) => kind !== 'coordinated' || canCoordinate);
if (kinds.includes('coordinated') && !canCoordinate)
  command.error(
    'error: "coordinated" needs Valkey 9 or later. Pass --valkey, or select other kinds with --kind.',
  );

const workingTree = await buildRelease();
const releases = [workingTree, ...(await Promise.all(against.map((commit) => buildRelease(commit))))];
const processes: ProcessSpec[] = [
  ...releases.flatMap(processesWith),
  { release: workingTree, role: 'plain', workloads: ['ioredis6'] },
];
const results: RoundResult[] = [];
await runKinds(kinds.filter((kind) => kind !== 'coordinated'));
await runKinds(
  kinds.filter((kind) => kind === 'coordinated'),
  valkey,
);

for (const kind of kinds) {
  const own = results.filter(({ round }) => round.kind === kind);
  const failed = own.filter((result) => failuresOf(result).length > 0).length;
  process.stdout.write(`\n${kind}: ${own.length} of ${failovers} completed, ${failed} failed\n`);
  if (own.length > 0)
    process.stdout.write(`${formatTotals(own, [current, ...against], colorsOf(process.stdout))}\n`);
  if (failed > 0) process.exitCode = 1;
}
for (const commit of against) {
  process.stdout.write(`\n${formatComparison(results, commit, colorsOf(process.stdout))}\n`);
  for (const regression of regressionsOf(results, commit)) onError(regression);
}

function processesWith(release: Release): ProcessSpec[] {
  const clients = ['ioredis6', 'node-redis6-default', 'valkey-glide', 'proxy', 'cache-manager'];
  return [
    {
      release,
      role: 'running',
      workloads: [...clients.map((name) => `switchmaster-${name}`), blockedWorker],
    },
    { release, role: 'starting', workloads: ['switchmaster-ioredis6'] },
  ];
}

async function runKinds(selected: readonly FaultKind[], server?: string): Promise<void> {
  const rounds = Array.from({ length: failovers }, (_, i) => options.first + i)
    .flatMap((number) => selected.map((kind) => planRound(kind, number, options.stalls)))
    .values();
  const run = { ...options, processes, server, cli: workingTree.cli, onResult, onError };
  await Promise.all(Array.from({ length: options.clusters }, () => runRounds(rounds, run)));
}

function failuresOf(result: RoundResult): string[] {
  return [...violationsOf(result), ...(options.busy ? [] : disturbancesOf(result))];
}

function onResult(result: RoundResult): void {
  results.push(result);
  process.stderr.write(`${formatRound(result, failuresOf(result), options.trace)}\n`);
}

function onError(message: string): void {
  process.stderr.write(`error: ${message}\n`);
  process.exitCode = 1;
}

function hasCoordinatedFailover(server: string): boolean {
  const version = execFileSync(server, ['--version'], { encoding: 'utf8' });
  return Number(/^Valkey server v=(\d+)/.exec(version)?.[1]) >= 9;
}
