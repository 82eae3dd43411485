import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { formatMs, formatCount } from '../util/numbers.ts';
import { cacheCallIds, cacheCallTable } from './cache-calls/measure.ts';
import { conditions } from './conditions.ts';
import {
  cacheRows,
  conditionRows,
  durableRows,
  failoverRows,
  guardRows,
  headlineRows,
  lagsMs,
  partitionRows,
  pubSubRows,
  serviceRows,
} from './plan.ts';
import { formatSeconds, productionTable, productionIds } from './production-tables.ts';
import { medianOf, type Results, type ScenarioResult, sectionNames } from './results.ts';
import { publishedLoads } from './throughput/loads.ts';
import { ratioTable } from './throughput/tables.ts';

const root = fileURLToPath(new URL('../../../../', import.meta.url));
const files = ['README.md', 'docs/internals/benchmark.md'];

/** Updates the tables in the documentation for which there are new results. */
export function writeReport(results: Results): void {
  for (const file of files) {
    const text = readFileSync(`${root}${file}`, 'utf8');
    writeFileSync(`${root}${file}`, withTables(text, tablesOf(results, text)));
  }
  spawnSync(`${root}node_modules/.bin/oxfmt`, files, { cwd: root, stdio: 'inherit' });
}

/** Replaces the content between `<!-- benchmark:name -->` and `<!-- /benchmark -->` with the named table. */
export function withTables(text: string, tables: Readonly<Record<string, string | undefined>>): string {
  return text.replaceAll(
    /(<!-- benchmark:(\w+) -->)[^]*?(<!-- \/benchmark -->)/g,
    (old: string, begin: string, name: string, end: string) =>
      tables[name] === undefined ? old : `${begin}\n\n${tables[name]}\n\n${end}`,
  );
}

/** The Markdown tables by name. A table is `undefined` if any of its scenarios was not measured. */
export function tablesOf(results: Results, page: string = ''): Record<string, string | undefined> {
  const all = Object.values(results.sections).flat();
  const find = (id: string): ScenarioResult | undefined => all.find(({ scenario }) => scenario === id);
  /** Renders a table from the results of `ids`. */
  const from = (
    ids: readonly string[],
    render: (...found: ScenarioResult[]) => string,
  ): string | undefined => {
    const found = ids.flatMap((id) => find(id) ?? []);
    return found.length === ids.length ? render(...found) : undefined;
  };
  const loadIds = publishedLoads.map(({ id }) => id);
  return {
    production: from(productionIds, (...faults) => markdown(...productionTable(faults))),
    headline: from(['failover', 'crash', 'hang'], (...faults) =>
      table(
        headlineRows,
        byFault(faults, (fault) => impact(fault, formatSeconds)),
      ),
    ),
    coordinated: from(['coordinated'], (failover) =>
      table(headlineRows, { 'coordinated failover': impact(failover) }),
    ),
    service: from(['service'], serviceTable),
    machines: machineLines(results, page),
    pubsub: from(['pubsub'], pubSubTable),
    failovers: from(
      ['failover-bulk', 'hang-counters', 'failover', 'crash', 'hang'],
      (bulk, counters, ...faults) =>
        table(failoverRows, {
          ...byFault(faults, impact),
          'hang, rejected `INCR`s': rejections(counters),
          'planned, 5,000 in flight': losses(bulk),
        }),
    ),
    lag: from(
      lagsMs.map((lagMs) => `lag-${lagMs}`),
      lagTable,
    ),
    throughput: from(loadIds, (...loads) => markdown(...ratioTable(loads))),
    conditions: from(
      conditions.map(({ id }) => id),
      conditionTable,
    ),
    guard: from(['guarded-crash:30000'], (crash) => table(guardRows, { crash: impact(crash) })),
    durable: from(['durable'], (crashes) => table(durableRows, counts(crashes))),
    partition: from(['minority'], (partition) => table(partitionRows, counts(partition))),
    cacheCalls: from(cacheCallIds, (...sizes) => markdown(...cacheCallTable(sizes))),
    cache: from(['cache-failover', 'cache-crash', 'cache-hang'], (...faults) =>
      table(cacheRows, byFault(faults, cacheImpact)),
    ),
  };
}

/** One line for each date and machine. Sections that were not measured keep what the page says about them. */
function machineLines({ sections, startedAt, machine }: Results, page: string): string {
  // The formatter continues a long list item on indented lines.
  const unwrapped = page.replaceAll(/\n +/g, ' ');
  const sectionsBySetup = new Map<string, string[]>();
  for (const name of sectionNames) {
    const previous = new RegExp(`^- .*\`${name}\`.* measured on (.*)`, 'm').exec(unwrapped)?.[1];
    const setup = name in sections ? `${startedAt.slice(0, 10)}: ${machine}.` : previous;
    if (setup) sectionsBySetup.getOrInsert(setup, []).push(`\`${name}\``);
  }
  return [...sectionsBySetup]
    .map(([setup, names]) => `- ${names.join(', ')}, measured on ${setup}`)
    .join('\n');
}

function pubSubTable(result: ScenarioResult): string {
  const cells = Object.keys(pubSubRows).map(
    (client) => `${show(result, client, 'missed')} missed, ${show(result, client, 'duplicated')} duplicated`,
  );
  return markdown(['', ...Object.values(pubSubRows)], [[result.title, ...cells]]);
}

function serviceTable(result: ScenarioResult): string {
  return table(serviceRows, {
    'CPU time per request': (client) =>
      show(result, client, 'cpu', (micros) => `${(micros / 1000).toFixed(2)} ms`),
    'peak memory': (client) => show(result, client, 'rss', (bytes) => `${formatCount(bytes / 1e6)} MB`),
    'idle CPU': (client) => show(result, client, 'idleCpu', (micros) => `${(micros / 10_000).toFixed(1)}%`),
  });
}

/** Formats one client's result. */
type Cell = (client: string) => string;

const notMeasured = '–';

function byFault(
  results: readonly ScenarioResult[],
  cell: (result: ScenarioResult) => Cell,
): Record<string, Cell> {
  const headings = ['planned failover', 'crash', 'hang'];
  return Object.fromEntries(results.map((result, i) => [headings[i] ?? result.title, cell(result)]));
}

function show(result: ScenarioResult, client: string, name: string, format = formatCount): string {
  const value = medianOf(result, client, name);
  return typeof value === 'number' ? format(value) : notMeasured;
}

function counts(result: ScenarioResult): Record<string, Cell> {
  const count =
    (name: string): Cell =>
    (client) =>
      show(result, client, name);
  return { acknowledged: count('acked'), lost: count('lost'), rejected: count('rejected') };
}

function cacheImpact(result: ScenarioResult): Cell {
  return (client) =>
    `${show(result, client, 'slowestRead', formatMs)}, ${show(result, client, 'servedAgain')} of ${show(result, client, 'deleted')}`;
}

/** One row for each result, whose only client has the totals. */
function lagTable(...results: readonly ScenarioResult[]): string {
  const quantities = results[0]?.figures ?? [];
  const cells = (result: ScenarioResult): string[] =>
    quantities.map(({ name, unit }) =>
      show(result, 'switchmaster', name, unit === 'ms' ? formatMs : formatCount),
    );
  return markdown(
    ['replica', ...quantities.map(({ title }) => title)],
    results.map((result) => [result.title, ...cells(result)]),
  );
}

function conditionTable(...results: readonly ScenarioResult[]): string {
  const clients = Object.entries(conditionRows);
  const cells = (result: ScenarioResult, client: string): string[] => [
    `${show(result, client, 'perSecond')} (${show(result, client, 'ratio', formatRatio)})`,
    `${show(result, client, 'p99', formatMs)} (${show(result, client, 'p99Ratio', formatRatio)})`,
  ];
  return markdown(
    ['condition', ...clients.flatMap(([, label]) => [`${label}, per second`, `${label}, p99`])],
    results.map((result) => [result.title, ...clients.flatMap(([client]) => cells(result, client))]),
  );
}

function formatRatio(ratio: number): string {
  return `${ratio.toFixed(2)}×`;
}

/** The write pause, followed by the lost and rejected writes, if any. */
function impact(result: ScenarioResult, format = formatMs): Cell {
  return (client) => {
    const ms = medianOf(result, client, 'outage');
    if (ms === undefined) return notMeasured;
    // For a client that never recovers, the number of hung writes depends only on the load.
    const names = ms === null ? ['lost', 'rejected'] : undefined;
    return [ms === null ? 'never recovers' : format(ms), ...lossesOf(result, client, names)].join(', ');
  };
}

function rejections(result: ScenarioResult): Cell {
  return (client) =>
    medianOf(result, client, 'outage') === null ? 'never recovers' : show(result, client, 'rejected');
}

function losses(result: ScenarioResult): Cell {
  return (client) =>
    medianOf(result, client, 'lost') === undefined
      ? notMeasured
      : lossesOf(result, client).join(', ') || '0 lost';
}

function lossesOf(result: ScenarioResult, client: string, names = ['lost', 'rejected', 'hung']): string[] {
  return names.flatMap((name) => {
    const value = medianOf(result, client, name);
    return value ? [`${formatCount(value)} ${name}`] : [];
  });
}

/** Renders one row for each client. `rows` maps a client's name to its label. */
function table(rows: Readonly<Record<string, string>>, columns: Readonly<Record<string, Cell>>): string {
  const cells = Object.values(columns);
  return markdown(
    ['client', ...Object.keys(columns)],
    Object.entries(rows).map(([client, label]) => [label, ...cells.map((cell) => cell(client))]),
  );
}

/** Renders a Markdown table, which oxfmt aligns afterwards. */
function markdown(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  return [headings, headings.map((_, i) => (i === 0 ? '---' : '--:')), ...rows]
    .map((row) => `| ${row.join(' | ')} |`)
    .join('\n');
}
