import { expectNoLeaks, snapshotHandles } from '@switchmaster/testing';
import { Command } from 'commander';
import { parseCommandLine, integerParser } from '../util/options.ts';
import { type ChaosOptions, runChaos } from './run.ts';
import { formatEpisode } from './summary.ts';

const command = new Command('chaos')
  .usage('[options]')
  .description('Injects random faults into real clusters while one client per adapter writes.')
  .option('--seed <number>', 'seed for the fault sequence', integerParser(0), 1)
  .option('--seconds <number>', 'start no episode after this time', integerParser(1), 60)
  .option('--episodes <number>', 'maximum number of episodes', integerParser(1), 100_000)
  .option('--first <number>', 'number of the first episode', integerParser(0), 0)
  .option('--clusters <number>', 'clusters to run in parallel', integerParser(1, 16), 3)
  .option('--rate <number>', 'writes per second per client', integerParser(1, 5000), 200)
  .option('--json', 'print only the JSON summary on stdout', false)
  .addHelpText(
    'after',
    `
An episode injects one to four random faults, stalls the client process during
half of them, restores the cluster, and verifies every acknowledged write. A
seed reproduces the faults, but not the servers' timing. To rerun one episode:
--seed 7 --first 31 --episodes 1

Exits with 1 if an invariant is violated, and with 2 on an invalid option.`,
  );
const { json, ...options } = parseCommandLine(command).opts<ChaosOptions & { json: boolean }>();

const processErrors: string[] = [];
const recordError = (error: unknown): void =>
  void processErrors.push(`unhandled: ${error instanceof Error ? error.stack : String(error)}`);
process.on('unhandledRejection', recordError);
process.on('uncaughtException', recordError);
const handles = snapshotHandles();
const stream = json ? process.stderr : process.stdout;
const summary = await runChaos(options, (outcome) => stream.write(`${formatEpisode(outcome)}\n`));
await expectNoLeaks(handles).catch((error: unknown) => processErrors.push(String(error)));
const violations = [...summary.violations, ...processErrors];
process.stdout.write(`${JSON.stringify({ ...summary, violations }, null, json ? 0 : 2)}\n`);
process.exitCode = violations.length > 0 ? 1 : 0;
