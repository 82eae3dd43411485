import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { startCluster } from '@switchmaster/testing';
import { Command, Option } from 'commander';
import { clientSpec, clientSpecs } from '../clients/index.ts';
import { build } from '../util/build.ts';
import { listOption, parseCommandLine, integerParser } from '../util/options.ts';
import { colorsOf } from '../util/terminal.ts';
import type { Mode } from '../scenario/messages.ts';
import { scenarioNamed, scenarios } from '../scenario/scenarios.ts';
import { measureAddBulk } from './add-bulk.ts';
import { cacheCallMethod, measureCacheCalls } from './cache-calls/measure.ts';
import { measureCaches } from './cache.ts';
import { measureDurable } from './durable.ts';
import { measureFault } from './faults.ts';
import { measureLag } from './lag.ts';
import { loads, measureLoad } from './loads.ts';
import { describeMachine } from './machine.ts';
import { measureCondition } from './paced.ts';
import {
  cacheRows,
  conditionRows,
  failoverRows,
  productionClients,
  reportPlan,
  serviceRows,
  type Plan,
} from './plan.ts';
import { measureProduction } from './production.ts';
import { measurePubSub } from './pubsub.ts';
import { writeReport } from './report.ts';
import {
  renderScenario,
  type Results,
  type ScenarioResult,
  type SectionName,
  sectionNames,
} from './results.ts';
import { measureService, serviceMethod } from './service.ts';
import { allLoads, withClients } from './throughput/loads.ts';
import { defaultMethod, measureThroughput } from './throughput/measure.ts';

interface Options {
  readonly section?: readonly SectionName[];
  readonly scenario?: readonly string[];
  readonly client?: readonly string[];
  readonly mode: readonly Mode[];
  readonly runs?: number;
  readonly keys: number;
  readonly busy: boolean;
  readonly json?: string;
  readonly report: boolean;
  readonly render?: string;
  readonly list: boolean;
}

/** `--scenario guarded-crash` selects each `guarded-crash:MS`. `--client ours` selects all clients of that kind. */
const ids = scenarios.map(({ id }) => id);
const familyOf = (id: string): string => id.replace(/:.*/, '');
const scenarioNames = [...new Set([...ids, ...ids.map(familyOf)])];
const kinds = ['ours', 'peer', 'plain'];
/** `coordinated` needs Valkey 9, so it runs only when it is named. */
const defaultSections: readonly SectionName[] = sectionNames.filter((name) => name !== 'coordinated');
const conditionMs = 7000;
const lagFailovers = 12;

const command = new Command('bench')
  .usage('[options]')
  .description('Compares clients during failovers and in normal operation.')
  .addOption(listOption('--section <names>', 'sections to run', sectionNames))
  .addOption(listOption('--scenario <names>', 'fault scenarios', scenarioNames))
  .addOption(
    listOption('--client <names>', 'clients to measure', [...clientSpecs.map(({ name }) => name), ...kinds]),
  )
  .addOption(listOption('--mode <names>', 'write patterns', ['serial', 'pipelined']).default(['serial']))
  .addOption(new Option('--runs <n>', 'runs per measurement').argParser(integerParser(1, 1000)))
  .option('--keys <n>', 'size of the production dataset', integerParser(0), 1_000_000)
  .option('--busy', 'also count runs on an overloaded machine or with a second failover', false)
  .option('--json <file>', 'write the results to a file')
  .option(
    '--report',
    'measure the tables of README.md and docs/internals/benchmark.md, and update them',
    false,
  )
  .option('--render <file>', 'update the tables from a --json file, without measuring')
  .option('--list', 'list the scenarios and clients', false);
const options = parseCommandLine(command).opts<Options>();

if (options.list) process.stdout.write(renderList());
else if (options.render === undefined) await measure(planOf(options), options);
else writeReport(JSON.parse(readFileSync(options.render, 'utf8')) as Results);

/** The measurements that the options select. `--report` selects only those of the published tables. */
function planOf({ section, scenario, mode: modes, report }: Options): Plan {
  const chosen = section ?? (scenario ? ['faults'] : defaultSections);
  const published = reportPlan(chosen);
  if (report && !scenario) return published;
  const requested = scenario?.flatMap((name) => ids.filter((id) => id === name || familyOf(id) === name));
  const selected = requested?.map(scenarioNamed) ?? scenarios.filter(({ isOptIn }) => !isOptIn);
  const faults = (chosen.includes('faults') ? selected : []).flatMap((fault) =>
    (fault.mode === undefined ? modes : [fault.mode]).map((mode) => ({
      section: 'faults' as const,
      scenario: fault,
      mode,
      clients: Object.keys(failoverRows),
      runs: mode === 'bulk' ? 1 : 3,
    })),
  );
  return {
    ...published,
    faults: [...faults, ...published.faults.filter((step) => step.section !== 'faults')],
    throughput: chosen.includes('throughput') ? allLoads : [],
    loads: loads.filter((load) => chosen.includes(load.section)),
  };
}

/** Prints and saves each result as soon as it is known. A failed measurement does not stop the others. */
async function measure(plan: Plan, { client, runs, keys, busy, json, report }: Options): Promise<void> {
  const needsHaproxy = [...plan.faults, ...plan.throughput, ...plan.loads].some(({ clients }) =>
    clientsNamed(client ?? clients).some(({ name }) => name === 'haproxy'),
  );
  if (needsHaproxy && spawnSync('haproxy', ['-v']).status !== 0)
    throw new Error('HAProxy is not on PATH. Install it, or select other clients with --client.');
  const colors = colorsOf(process.stdout);
  const sections: Record<string, ScenarioResult[]> = {};
  const results: Results = {
    startedAt: new Date().toISOString(),
    command: process.argv
      .slice(2)
      .join(' ')
      .replace(/ ?--json[ =]\S+/, ''),
    machine: describeMachine(),
    sections,
  };
  const record = async (
    section: string,
    label: string,
    work: Promise<ScenarioResult | readonly ScenarioResult[]>,
  ): Promise<void> => {
    try {
      for (const result of [await work].flat()) {
        (sections[section] ??= []).push(result);
        process.stdout.write(`\n${renderScenario(result, colors)}\n`);
      }
      if (json !== undefined) writeFileSync(json, `${JSON.stringify(results, undefined, 2)}\n`);
    } catch (error) {
      process.stderr.write(`error: ${label}: ${error instanceof Error ? error.message : String(error)}\n`);
      process.exitCode = 1;
    }
  };

  for (const { scenario, mode, ...step } of plan.faults) {
    const clients = clientsNamed(client ?? step.clients).filter(({ kind }) => kind !== 'plain');
    await record(
      step.section,
      scenario.id,
      measureFault(scenario, clients, { mode, runs: runs ?? step.runs, busy }),
    );
  }
  if (plan.production) {
    const clients = clientsNamed(client ?? productionClients);
    await record('production', 'production', measureProduction(clients, runs ?? 5, keys));
  }
  if (plan.pubSub) await record('pubsub', 'pubsub', measurePubSub(runs ?? 50));
  for (const lagMs of plan.lagsMs) await record('lag', 'lag', measureLag(lagMs, runs ?? lagFailovers));
  for (const size of plan.bulkSizes)
    await record('lag', 'addBulk', measureAddBulk(size, runs ?? lagFailovers));
  if (plan.durable) await record('features', 'durable', measureDurable());
  for (const fault of plan.cacheFaults)
    await record('features', fault.id, measureCaches(fault, clientsNamed(Object.keys(cacheRows))));
  if (plan.cacheCalls) {
    const method = { ...cacheCallMethod, rounds: runs ?? cacheCallMethod.rounds };
    await record('cache-calls', 'cache-calls', measureCacheCalls(method));
  }
  if (plan.service || plan.throughput.length + plan.loads.length + plan.conditions.length > 0) build();
  if (plan.service) {
    const clients = clientsNamed(client ?? Object.keys(serviceRows));
    const method = { ...serviceMethod, runs: runs ?? serviceMethod.runs };
    await record('service', 'service', measureService(clients, method));
  }
  for (const condition of plan.conditions) {
    const clients = clientsNamed(client ?? Object.keys(conditionRows));
    await record(
      'conditions',
      condition.id,
      measureCondition(condition, clients, { runs: runs ?? 3, durationMs: conditionMs }),
    );
  }
  if (plan.throughput.length > 0) {
    const names = client && clientsNamed(client).map(({ name }) => name);
    const selected = names ? withClients(plan.throughput, names) : plan.throughput;
    const pairs = runs ?? defaultMethod.pairs;
    const onPair = (pair: number): unknown => process.stderr.write(`throughput: run ${pair} of ${pairs}\n`);
    await record(
      'throughput',
      'throughput',
      measureThroughput(selected, { ...defaultMethod, pairs }, onPair),
    );
  }
  if (plan.loads.length > 0) {
    await using cluster = await startCluster();
    for (const load of plan.loads)
      await record(
        load.section,
        load.id,
        measureLoad(cluster, load, clientsNamed(client ?? load.clients), runs ?? load.rounds),
      );
  }
  if (report) writeReport(results);
}

function clientsNamed(names: readonly string[]): ReturnType<typeof clientSpec>[] {
  return names.flatMap((name) =>
    kinds.includes(name) ? clientSpecs.filter(({ kind }) => kind === name) : [clientSpec(name)],
  );
}

function renderList(): string {
  const line = (name: string, description: string): string => `  ${name.padEnd(36)}${description}\n`;
  return [
    'Scenarios\n',
    ...scenarios.map(({ id, title, action }) => line(id, `${title}: ${action}`)),
    '\nClients\n',
    ...clientSpecs.map(({ name, description }) => line(name, description)),
  ].join('');
}
