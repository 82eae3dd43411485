import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { formatMs, formatCount } from '../util/numbers.ts';
import { failoverRows, throughputRows } from './plan.ts';
import { medianOf, type Results, type ScenarioResult } from './results.ts';

const root = fileURLToPath(new URL('../../../../', import.meta.url));
const files = ['README.md', 'docs/benchmark.md'];

/** The README repeats these rows of the failover table. */
const headlineClients = new Set([
  'switchmaster-ioredis6',
  'ioredis6',
  'switchmaster-node-redis6',
  'node-redis6',
]);

/** Updates the tables in the documentation for which there are new results. */
export function writeReport(results: Results): void {
  const tables = tablesOf(results);
  for (const file of files) {
    const text = readFileSync(`${root}${file}`, 'utf8');
    writeFileSync(`${root}${file}`, withTables(text, tables));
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
export function tablesOf(results: Results): Record<string, string | undefined> {
  const all = Object.values(results.sections).flat();
  const find = (id: string): ScenarioResult | undefined => all.find(({ scenario }) => scenario === id);
  const [planned, bulk, crash, hang] = ['S3', 'S15', 'S1', 'S2'].map(find);
  const [set1, get1, set50, get50] = ['set-1', 'get-1', 'set-50', 'get-50'].map(find);
  const source = `Measured on ${results.startedAt.slice(0, 10)} with \`pnpm bench ${results.command}\`: ${results.machine}.`;
  const faults = planned &&
    crash &&
    hang && { 'planned failover': impact(planned), crash: impact(crash), hang: impact(hang) };
  const rates = set1 &&
    get1 &&
    set50 &&
    get50 && { 'one at a time': rate([set1, get1]), '50 in flight': rate([set50, get50]) };
  const headlineRows = Object.entries(failoverRows).filter(([client]) => headlineClients.has(client));
  return {
    headline: faults && table(headlineRows, faults),
    failovers:
      faults &&
      bulk &&
      `${table(Object.entries(failoverRows), { ...faults, 'planned, 5,000 in flight': losses(bulk) })}\n\n${source}`,
    throughput: rates && `${table(Object.entries(throughputRows), rates)}\n\n${source}`,
  };
}

/** Formats one client's result. */
type Cell = (client: string) => string;

const notMeasured = '–';

/** The write downtime, followed by the lost and failed writes, if any. */
function impact(result: ScenarioResult): Cell {
  return (client) => {
    const ms = medianOf(result, client, 'outage');
    if (ms === undefined) return notMeasured;
    return [ms === null ? 'never' : formatMs(ms), ...lossesOf(result, client)].join(', ');
  };
}

function losses(result: ScenarioResult): Cell {
  return (client) =>
    medianOf(result, client, 'lost') === undefined
      ? notMeasured
      : lossesOf(result, client).join(', ') || '0 lost';
}

function lossesOf(result: ScenarioResult, client: string): string[] {
  return ['lost', 'failed', 'hung'].flatMap((name) => {
    const value = medianOf(result, client, name);
    return value ? [`${formatCount(value)} ${name}`] : [];
  });
}

/** Operations per second and their ratio to the plain client, from whichever load measured the client. */
function rate(loads: readonly ScenarioResult[]): Cell {
  return (client) => {
    const load = loads.find((result) => medianOf(result, client, 'ratio'));
    const [perSecond, ratio] = ['figure', 'ratio'].map((name) => medianOf(load, client, name));
    return perSecond && ratio ? `${formatCount(perSecond)} (${ratio.toFixed(2)}×)` : notMeasured;
  };
}

/** Renders a Markdown table, which oxfmt aligns afterwards. */
function table(
  rows: readonly (readonly [client: string, label: string])[],
  columns: Readonly<Record<string, Cell>>,
): string {
  const cells = Object.values(columns);
  return [
    ['client', ...Object.keys(columns)],
    ['---', ...cells.map(() => '--:')],
    ...rows.map(([client, label]) => [label, ...cells.map((cell) => cell(client))]),
  ]
    .map((row) => `| ${row.join(' | ')} |`)
    .join('\n');
}
