import { Command } from 'commander';
import { clientSpec } from '../clients/index.ts';
import { listOption, parseCommandLine } from '../util/options.ts';
import { colorsOf } from '../util/terminal.ts';
import { failoverOf, runScenario, type ScenarioRun } from '../scenario/run.ts';
import { createDisplay, widthOf } from './display.ts';
import {
  exitCode,
  type FaultName,
  faults,
  type Outcome,
  outcomesOf,
  renderOutcomes,
  renderSummary,
} from './outcome.ts';
import { viewOf } from './view.ts';

const faultNames = Object.keys(faults) as FaultName[];
/** Maps `--client` names to client configurations. */
const clients = {
  'switchmaster-ioredis': 'switchmaster-ioredis6',
  ioredis: 'ioredis6',
  'switchmaster-node-redis': 'switchmaster-node-redis6-sentinel',
  'node-redis': 'node-redis6',
  'switchmaster-valkey-glide': 'switchmaster-valkey-glide',
} as const;
type ClientName = keyof typeof clients;
const clientNames = Object.keys(clients) as ClientName[];
const defaultClients = clientNames.filter((name) => name !== 'switchmaster-valkey-glide');

const command = new Command('demo')
  .usage('[options]')
  .description(
    'Fails over a real Redis Sentinel cluster under load and shows which writes each client loses.',
  )
  .addOption(listOption('--fault <names>', 'faults to inject', faultNames).default(faultNames, 'all'))
  .addOption(
    listOption('--client <names>', 'clients to run', clientNames).default(defaultClients, 'the first four'),
  )
  .option('--json', 'print JSON on stdout and everything else on stderr', false)
  .addHelpText(
    'after',
    `
Each fault gets its own cluster: 1 master, 2 replicas and 3 sentinels, with
down-after-milliseconds 1000 and without min-replicas-to-write. Every client
writes one new key per millisecond. Afterwards, each acknowledged key is read
back from the final master. Both node-redis clients use createSentinel().

Exits with 1 if a switchmaster client lost or failed a write in the planned
failover, and with 2 on an invalid option.`,
  );
const { fault, client, json } = parseCommandLine(command).opts<{
  readonly fault: readonly FaultName[];
  readonly client: readonly ClientName[];
  readonly json: boolean;
}>();

const stream = json ? process.stderr : process.stdout;
const colors = colorsOf(stream);
const outcomes: Outcome[] = [];
for (const name of fault) {
  const run = await runWithRetry(name);
  outcomes.push(...outcomesOf(name, run));
}
stream.write(`${renderOutcomes(outcomes, widthOf(stream), colors)}\n\n${renderSummary(outcomes)}\n`);
if (json) process.stdout.write(`${JSON.stringify({ runs: outcomes })}\n`);
process.exitCode = exitCode(outcomes);

/** On a busy machine the sentinels may fail over twice. Such a run is repeated once. */
async function runWithRetry(name: FaultName): Promise<ScenarioRun> {
  const first = await runOnce(name);
  if (!failoverOf(first).superseded) return first;
  stream.write('The sentinels failed over twice, which distorts the results. Repeating the run.\n');
  return await runOnce(name);
}

async function runOnce(name: FaultName): Promise<ScenarioRun> {
  const display = createDisplay(stream, colors);
  display.announce(`${faults[name].title}: starting 1 master, 2 replicas and 3 sentinels`);
  const run = await runScenario({
    scenario: faults[name],
    clients: client.map((label) => clientSpec(clients[label])),
    mode: 'steady',
    onFrame: (current) => display.update(viewOf(current)),
  });
  display.finish(viewOf(run));
  return run;
}
