import './time.ts';
import { randomInt } from 'node:crypto';
import { serverBinary } from '@switchmaster/testing';
import { Command, InvalidArgumentError, Option } from 'commander';
import { clientNames, type ClientName, type Scenario, type Schedule } from './programs/scenario.ts';
import { Explorer } from './search/explorer.ts';
import { printSteps } from './search/report.ts';
import { Search, type SearchOptions } from './search/search.ts';
import { Servers } from './servers/servers.ts';

interface Flags extends Partial<Pick<SearchOptions, 'seed' | 'seconds' | 'schedules' | 'only' | 'without'>> {
  readonly client?: ClientName;
  readonly faults?: number;
  readonly rounds?: number;
  readonly bail: boolean;
  readonly brief: boolean;
  readonly shrink: boolean;
  readonly replay?: Schedule;
  readonly search?: readonly Scenario[];
}

function wholeNumber(text: string): number {
  if (!/^\d+$/.test(text)) throw new InvalidArgumentError('Pass a whole number.');
  return Number(text);
}

const pattern = (text: string): RegExp => new RegExp(text);

function scenarios(text: string, earlier: readonly Scenario[] = []): Scenario[] {
  return [...earlier, JSON.parse(text) as Scenario];
}

const flags = new Command('explore')
  .description('Runs short random programs with a fault at every step. See test/explorer/README.md.')
  .option('--seconds <n>', 'stop after this time (default: 60, unless --schedules is set)', wholeNumber)
  .option('--schedules <n>', 'stop after this many schedules', wholeNumber)
  .option('--bail', 'stop at the first finding', false)
  .option('--seed <n>', 'the seed of the first program (default: random)', wholeNumber)
  .addOption(new Option('--client <name>', 'only this client').choices(clientNames))
  .option('--server <name>', 'a server of `pnpm matrix`, such as valkey-9, or a path')
  .option('--faults <n>', 'faults per program (default: 1 or 2)', wholeNumber)
  .option('--only <pattern>', 'the faults to use', pattern)
  .option('--without <pattern>', 'the commands to leave out', pattern)
  .option(
    '--rounds <n>',
    'schedules for each step of a program (default: 1, and 8 with --search)',
    wholeNumber,
  )
  .option('--brief', 'print findings without their steps', false)
  .option('--no-shrink', 'print findings as they were found')
  .option('--replay <json>', 'print the steps of one schedule', (text) => JSON.parse(text) as Schedule)
  .option(
    '--search <json...>',
    'try other schedules of these findings, instead of random programs',
    scenarios,
  )
  .option('--planted-bugs', 'check that the judge catches each bug in planted-bugs.json')
  .option('--plant <name>', 'run with one of those bugs')
  .configureHelp({ helpWidth: 100 })
  .parse()
  .opts<Flags>();

async function search(explorer: Explorer): Promise<boolean> {
  const { client, faults, schedules, seconds = schedules || flags.search ? Infinity : 60 } = flags;
  const run = new Search(explorer, {
    ...flags,
    seed: flags.seed ?? randomInt(1e9),
    seconds,
    rounds: flags.rounds ?? (flags.search ? 8 : 1),
    schedules: schedules ?? Infinity,
    clients: client ? [client] : clientNames,
    faultCounts: faults === undefined ? [1, 2] : [faults],
  });
  process.on('exit', () => console.log(run.summary));
  // The clients create several errors per connection, and their stacks are a large part of the cost.
  Error.stackTraceLimit = 0;
  await (flags.search ? run.runEach(flags.search) : run.runRandom());
  return !run.hasFindings;
}

// The servers are stopped on `exit`.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(2));
try {
  const explorer = new Explorer(await Servers.start(serverBinary()));
  const isRight = flags.replay ? !(await printSteps(explorer, flags.replay)).verdict : await search(explorer);
  process.exitCode = isRight ? 0 : 1;
} catch (error) {
  console.error(error);
  process.exitCode = 2;
}
process.stdout.write('', () => process.exit());
