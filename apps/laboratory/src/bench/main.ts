import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { startCluster } from '@switchmaster/testing';
import { Command, Option } from 'commander';
import { contestant, contestants } from '../contestants/index.ts';
import { listOption, read, wholeNumber } from '../program/options.ts';
import { colorsOf } from '../program/terminal.ts';
import type { Mode } from '../trial/messages.ts';
import { scenarioNamed, scenarios } from '../trial/scenarios.ts';
import { measureFault } from './faults.ts';
import { loads, measureLoad } from './loads.ts';
import { describeMachine } from './machine.ts';
import { compared, writeReport } from './report.ts';
import { renderScenario, type Results, type ScenarioResult, sectionNames } from './results.ts';

interface Options {
  readonly section?: readonly (typeof sectionNames)[number][];
  readonly scenario?: readonly string[];
  readonly client?: readonly string[];
  readonly mode: readonly Mode[];
  readonly runs?: number;
  readonly busy: boolean;
  readonly json?: string;
  readonly report: boolean;
  readonly render?: string;
  readonly list: boolean;
}

/** `S13` stands for `S13a`, `S13b` and `S13c`, and a kind for all clients of it. */
const ids = scenarios.map(({ id }) => id);
const families = [...new Set(ids.map((id) => id.replace(/[a-z]$/, '')))].filter((id) => !ids.includes(id));
const kinds = ['ours', 'peer', 'plain'];

const command = new Command('bench')
  .usage('[options]')
  .description('Measures clients side by side, through faults and without one.')
  .addOption(listOption('--section <names>', 'which parts', sectionNames))
  .addOption(listOption('--scenario <ids>', 'which faults', [...ids, ...families]))
  .addOption(
    listOption('--client <names>', 'which clients', [...contestants.map(({ name }) => name), ...kinds]),
  )
  .addOption(listOption('--mode <names>', 'how they write', ['serial', 'pipelined']).default(['serial']))
  .addOption(new Option('--runs <n>', 'how often').argParser(wholeNumber(1, 1000)))
  .option('--busy', 'count the faults on a busy machine, too', false)
  .option('--json <file>', 'write the results to a file')
  .option('--report', 'write the tables of README.md and docs/benchmark.md', false)
  .option('--render <file>', 'write them from a file of --json, and measure nothing')
  .option('--list', 'show the scenarios and the clients', false);
const options = read(command).opts<Options>();

if (options.list) process.stdout.write(renderList());
else if (options.render === undefined) await measure(options);
else writeReport(JSON.parse(readFileSync(options.render, 'utf8')) as Results);

/** Each result is printed and kept at once. What fails is reported, and the rest goes on. */
async function measure({
  scenario,
  client,
  mode: modes,
  runs,
  busy,
  json,
  report,
  ...more
}: Options): Promise<void> {
  const chosen = more.section ?? (scenario ? ['faults'] : sectionNames);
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
  const keep = async (section: string, what: string, work: Promise<ScenarioResult>): Promise<void> => {
    try {
      const result = await work;
      (sections[section] ??= []).push(result);
      process.stdout.write(`\n${renderScenario(result, colors)}\n`);
      if (json !== undefined) writeFileSync(json, `${JSON.stringify(results, undefined, 2)}\n`);
    } catch (error) {
      process.stderr.write(`error: ${what}: ${error instanceof Error ? error.message : String(error)}\n`);
      process.exitCode = 1;
    }
  };

  if (chosen.includes('faults')) {
    const asked = scenario?.flatMap((id) =>
      ids.includes(id) ? [id] : ids.filter((one) => one.startsWith(id)),
    );
    const played = asked?.map(scenarioNamed) ?? scenarios.filter(({ isByRequest }) => !isByRequest);
    const clients = named(client ?? compared).filter(({ kind }) => kind !== 'plain');
    for (const one of played)
      for (const mode of one.mode === undefined ? modes : modes.slice(0, 1))
        await keep(
          'faults',
          one.id,
          measureFault(one, clients, { mode, runs: runs ?? (one.mode === 'bulk' ? 1 : 3), busy }),
        );
  }
  const wanted = loads.filter(({ section }) => chosen.includes(section));
  if (wanted.length > 0) {
    // The built packages are measured, since the loader of the sources costs time and memory.
    if (spawnSync('pnpm', ['build'], { stdio: ['ignore', 'ignore', 2] }).status !== 0)
      throw new Error('The packages could not be built: see "pnpm build".');
    await using cluster = await startCluster();
    for (const load of wanted)
      await keep(
        load.section,
        load.id,
        measureLoad(cluster, load, named(client ?? load.clients), runs ?? load.rounds),
      );
  }
  if (report) writeReport(results);
}

function named(names: readonly string[]): ReturnType<typeof contestant>[] {
  return names.flatMap((name) =>
    kinds.includes(name) ? contestants.filter(({ kind }) => kind === name) : [contestant(name)],
  );
}

function renderList(): string {
  const line = (name: string, about: string): string => `  ${name.padEnd(36)}${about}\n`;
  return [
    'Scenarios\n',
    ...scenarios.map(({ id, title, action }) => line(id, `${title}: ${action}`)),
    '\nClients\n',
    ...contestants.map(({ name, about }) => line(name, about)),
  ].join('');
}
