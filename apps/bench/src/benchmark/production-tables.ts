import type { FaultKind } from '../production/plan.ts';
import { formatCount, median } from '../util/numbers.ts';
import { productionRows } from './plan.ts';
import type { ScenarioResult } from './results.ts';

export const publishedFaults: readonly { readonly kind: FaultKind; readonly title: string }[] = [
  { kind: 'switchover', title: '`switchover`' },
  { kind: 'failover', title: '`SENTINEL FAILOVER`' },
  { kind: 'crash', title: 'crash' },
  { kind: 'guarded-crash', title: 'crash, with the guard' },
  { kind: 'restart', title: 'quick restart' },
];

export const productionIds: readonly string[] = publishedFaults.map(({ kind }) => productionId(kind));

export function productionId(kind: FaultKind): string {
  return `production-${kind}`;
}

type Table = [headings: string[], rows: string[][]];

const columns = {
  writePauseMs: 'write pause',
  readPauseMs: 'read pause',
  lost: 'lost',
  duplicated: 'duplicated',
  rejected: 'rejected',
  missed: 'failed reads',
};

/** A row for each fault and client. A cell has the median, and in parentheses the worst run if that differs. */
export function fullTable(faults: readonly ScenarioResult[]): Table {
  const rows = faults.flatMap((fault) =>
    Object.entries(productionRows).map(([client, label], i) => [
      i === 0 ? fault.title : '',
      label,
      ...Object.keys(columns).map((name) =>
        spread(valuesOf(fault, client, name), name.endsWith('Ms') ? formatSeconds : formatCount),
      ),
    ]),
  );
  return [['fault', 'client', ...Object.values(columns)], rows];
}

/** A row for each Redis client. A cell has the medians of the write pause and of the writes that went wrong. */
export function headlineTable(faults: readonly ScenarioResult[]): Table {
  const rows = Object.entries(productionRows)
    .filter(([client]) => /ioredis|node-redis/.test(client))
    .map(([client, label]) => [label, ...faults.map((fault) => impact(fault, client))]);
  return [['client', ...faults.map(({ title }) => title)], rows];
}

function impact(fault: ScenarioResult, client: string): string {
  const pauses = valuesOf(fault, client, 'writePauseMs');
  if (pauses.length === 0) return '–';
  const counts = ['lost', 'duplicated', 'rejected'].flatMap((name) => {
    const count = median(valuesOf(fault, client, name));
    return count > 0 ? [`${formatCount(count)} ${name}`] : [];
  });
  return [formatSeconds(median(pauses)), ...counts].join(', ');
}

function spread(values: readonly number[], format: (value: number) => string): string {
  if (values.length === 0) return '–';
  const usual = format(median(values));
  const worst = format(Math.max(...values));
  return usual === worst ? usual : `${usual} (${worst})`;
}

/** A pause that never ended is infinite, so that it counts as the worst run. */
function valuesOf({ clients }: ScenarioResult, client: string, name: string): number[] {
  return (
    clients.find((one) => one.client === client)?.runs.map(({ figures }) => figures[name] ?? Infinity) ?? []
  );
}

function formatSeconds(ms: number): string {
  return ms === Infinity ? 'never' : `${(ms / 1000).toFixed(ms < 995 ? 2 : 1)} s`;
}
