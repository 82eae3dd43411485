import type { FaultKind } from '../production/plan.ts';
import { formatCount, median } from '../util/numbers.ts';
import { productionRows } from './plan.ts';
import type { Quantity, ScenarioResult } from './results.ts';

export const publishedFaults: readonly { readonly kind: FaultKind; readonly title: string }[] = [
  { kind: 'switchover', title: '`switchover`' },
  { kind: 'failover', title: '`SENTINEL FAILOVER`' },
  { kind: 'crash', title: 'crash' },
  { kind: 'guarded-crash', title: 'crash, with the guard' },
  { kind: 'hang', title: 'hung master' },
  { kind: 'restart', title: 'quick restart' },
];

export const productionIds: readonly string[] = publishedFaults.map(({ kind }) => productionId(kind));

export function productionId(kind: FaultKind): string {
  return `production-${kind}`;
}

type Table = [headings: string[], rows: string[][]];

export const figures: readonly Quantity[] = [
  { name: 'lost', title: 'lost', unit: 'count' },
  { name: 'duplicated', title: 'duplicated', unit: 'count' },
  { name: 'rejected', title: 'rejected', unit: 'count' },
  { name: 'hung', title: 'hung', unit: 'count' },
  { name: 'writePauseMs', title: 'write pause', unit: 'ms' },
  { name: 'readPauseMs', title: 'read pause', unit: 'ms' },
  { name: 'missed', title: 'missed reads', unit: 'count' },
];

/**
 * A row for each fault and client, without the columns that are zero in every run. A cell has the median, and in
 * parentheses the worst run if that differs.
 */
export function productionTable(faults: readonly ScenarioResult[]): Table {
  const columns = figures.filter(({ name }) =>
    faults.some((fault) =>
      Object.keys(productionRows).some((client) => valuesOf(fault, client, name).some(Boolean)),
    ),
  );
  const rows = faults.flatMap((fault) =>
    Object.entries(productionRows).map(([client, label], i) => [
      i === 0 ? fault.title : '',
      label,
      ...columns.map(({ name, unit }) =>
        spread(valuesOf(fault, client, name), unit === 'ms' ? formatSeconds : formatCount),
      ),
    ]),
  );
  return [['fault', 'client', ...columns.map(({ title }) => title)], rows];
}

function spread(values: readonly number[], format: (value: number) => string): string {
  if (values.length === 0) return '–';
  const usual = format(median(values));
  const worst = format(Math.max(...values));
  return usual === worst ? usual : `${usual} (${worst})`;
}

/** A pause that never ended is infinite, so that it counts as the worst run. */
function valuesOf({ clients }: ScenarioResult, client: string, name: string): number[] {
  return clients.find((one) => one.client === client)?.runs.map((run) => run.figures[name] ?? Infinity) ?? [];
}

export function formatSeconds(ms: number): string {
  return ms === Infinity ? 'never recovers' : `${(ms / 1000).toFixed(ms < 995 ? 2 : 1)} s`;
}
