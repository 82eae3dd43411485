import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { formatMs, formatCount } from '../util/numbers.ts';
import { medianOf, type Results, type ScenarioResult } from './results.ts';

const root = fileURLToPath(new URL('../../../../', import.meta.url));
const files = ['README.md', 'docs/benchmark.md'];

/** The clients in the published tables, in row order. */
export const compared: readonly string[] = [
  'switchmaster-ioredis6',
  'ioredis6',
  'ioredis6-tuned',
  'switchmaster-node-redis6',
  'node-redis6',
  'haproxy',
];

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
  const { faults = [], throughput = [], latency = [], resources = [] } = results.sections;
  const find = (id: string): ScenarioResult | undefined => faults.find(({ scenario }) => scenario === id);
  const [planned, crash, hang] = ['S3', 'S1', 'S2'].map(find);
  const [bulk, minReplicas, farLeader, readers] = ['S15', 'S17', 'S18', 'S16'].map(find);
  const measured = `${results.startedAt.slice(0, 10)}, \`bench ${results.command}\`: ${results.machine}.`;
  const outage = (result: ScenarioResult | undefined) => (client: string) => {
    const ms = medianOf(result, client, 'outage');
    return ms === undefined ? '–' : ms === null ? 'never' : formatMs(ms);
  };
  /** The downtime, followed by the lost and failed writes, if any. */
  const impact = (result: ScenarioResult) => (client: string) =>
    [outage(result)(client), losses(result)(client)].filter((text) => text !== '0').join(', ');
  const loads = [...throughput, ...latency, ...resources];
  return {
    planned:
      planned &&
      crash &&
      hang &&
      `${table(compared, {
        client: (client) => client,
        'planned failover': impact(planned),
        crash: impact(crash),
        hang: impact(hang),
      })}\n\nMedians, at 100 writes a second, \`down-after-milliseconds 1000\`. \`never\`: not within 8 s.`,
    hard:
      bulk &&
      minReplicas &&
      farLeader &&
      readers &&
      `${table(compared, {
        client: (client) => client,
        '5,000 in flight': losses(bulk),
        '`min-replicas-to-write 1`': losses(minReplicas),
        'leader 50 ms away': losses(farLeader),
        'reads without a master': outage(readers),
      })}\n\n${measured}`,
    loads: throughput.length > 0 ? `${loadTable(loads)}\n\n${measured}` : undefined,
  };
}

/** Formats a client's lost and failed writes. */
function losses(result: ScenarioResult): (client: string) => string {
  return (client) => {
    const counts = ['lost', 'failed'].flatMap((name) => {
      const value = medianOf(result, client, name);
      return value ? [`${formatCount(value)} ${name}`] : [];
    });
    return counts.join(', ') || '0';
  };
}

function loadTable(loads: readonly ScenarioResult[]): string {
  const rows = loads.flatMap(({ title, figures, clients }) =>
    clients.map(({ client, summary }) => {
      const { figure: ours, plain, ratio } = summary;
      const [{ unit } = { unit: 'count' }] = figures;
      const show = (value = NaN): string =>
        unit === 'bytes'
          ? `${(value / 1024).toFixed(1)} KiB`
          : unit === 'ms'
            ? formatMs(value)
            : formatCount(value);
      return [title, client, show(ours?.median), show(plain?.median), ratio?.median.toFixed(2) ?? ''];
    }),
  );
  return markdownTable(['load', 'client', 'with switchmaster', 'plain client', 'ratio'], rows, 2);
}

function table(
  clients: readonly string[],
  columns: Readonly<Record<string, (client: string) => string>>,
): string {
  return markdownTable(
    Object.keys(columns),
    clients.map((client) => Object.values(columns).map((cell) => cell(client))),
  );
}

/** Renders a Markdown table, which oxfmt aligns afterwards. The first `textColumns` columns are left-aligned. */
function markdownTable(
  head: readonly string[],
  rows: readonly (readonly string[])[],
  textColumns = 1,
): string {
  const align = head.map((_, i) => (i < textColumns ? '---' : '--:'));
  return [head, align, ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}
