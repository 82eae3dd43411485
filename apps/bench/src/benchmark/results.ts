import type { ClientSpec } from '../clients/types.ts';
import { formatCount, median } from '../util/numbers.ts';
import { type Colors, renderTable } from '../util/terminal.ts';

/**
 * `faults` runs the failover scenarios, and `features` those of the guard, partitions, `durable` and the cache.
 * `production` fails over the production deployment, and `lag` deployments whose replica is behind. `pubsub`
 * counts missed messages, and `coordinated` needs Valkey 9. The other sections compare a client with its
 * library's plain client.
 */
export const sectionNames = [
  'faults',
  'coordinated',
  'production',
  'pubsub',
  'lag',
  'features',
  'service',
  'throughput',
  'cache-calls',
  'conditions',
  'latency',
  'resources',
] as const;

export type SectionName = (typeof sectionNames)[number];

/** The format of the `--json` file. Durations are in milliseconds. */
export interface Results {
  readonly startedAt: string;
  /** The command-line arguments. */
  readonly command: string;
  /** The CPU and the software versions. */
  readonly machine: string;
  readonly sections: Readonly<Partial<Record<SectionName, readonly ScenarioResult[]>>>;
}

/** The results of all clients for one fault scenario or load. */
export interface ScenarioResult {
  /** For example `crash` or `set-50`. */
  readonly scenario: string;
  /** The load profile, for example `serial`. */
  readonly variant?: string | undefined;
  readonly title: string;
  /** The measured quantities, in column order. */
  readonly figures: readonly Quantity[];
  readonly clients: readonly ClientResult[];
}

export interface Quantity {
  /** The key in {@link Run.figures}. */
  readonly name: string;
  readonly title: string;
  readonly unit: 'ms' | 'µs' | 'count' | 'per second' | 'bytes' | 'ratio';
}

export interface ClientResult {
  readonly client: string;
  readonly kind: ClientSpec['kind'];
  /** The runs included in the summary. */
  readonly runs: readonly Run[];
  /**
   * The runs that are excluded from the summary, because the sentinels failed over twice or the machine was
   * overloaded.
   */
  readonly apart: readonly Run[];
  /** Statistics for each quantity that has a value in at least one run. */
  readonly summary: Readonly<Record<string, Spread>>;
}

export interface Run {
  /** Starts at 1. Clients measured in the same run share the number. */
  readonly run: number;
  /** Measured values. `null` means that the event never happened, for example that an outage never ended. */
  readonly figures: Readonly<Record<string, number | null>>;
  /** Number of failed commands by error message. */
  readonly errors?: Readonly<Record<string, number>>;
  /** Why the run is excluded from the summary, or `undefined` if it is included. */
  readonly apart?: string | undefined;
}

export interface Spread {
  readonly n: number;
  readonly median: number;
  readonly min: number;
  readonly max: number;
}

export function resultOf(
  { name, kind }: Pick<ClientSpec, 'name' | 'kind'>,
  all: readonly Run[],
): ClientResult {
  const runs = all.filter(({ apart }) => apart === undefined);
  const names = new Set(runs.flatMap(({ figures }) => Object.keys(figures)));
  const summary: Record<string, Spread> = {};
  for (const quantity of names) {
    const values = runs.flatMap(({ figures }) => figures[quantity] ?? []);
    const range = { min: Math.min(...values), max: Math.max(...values) };
    if (values.length > 0) summary[quantity] = { n: values.length, median: median(values), ...range };
  }
  return { client: name, kind, runs, apart: all.filter(({ apart }) => apart !== undefined), summary };
}

/**
 * The median of a quantity: `null` unless most runs have a value, `undefined` if the client was not measured.
 */
export function medianOf(
  result: ScenarioResult | undefined,
  client: string,
  quantity: string,
): number | null | undefined {
  const found = result?.clients.find((entry) => entry.client === client);
  if (!found || found.runs.length === 0) return undefined;
  const spread = found.summary[quantity];
  return spread && spread.n * 2 > found.runs.length ? spread.median : null;
}

/** Renders one scenario as a table with the median and range of each quantity per client. */
export function renderScenario(result: ScenarioResult, colors: Colors): string {
  const { scenario, variant, title, figures, clients } = result;
  const rows = clients.map((client) => [
    client.kind === 'ours' ? colors.green(client.client) : client.client,
    // `4+1` means four included runs and one excluded.
    [client.runs, client.apart].flatMap(({ length }, i) => (i > 0 && length === 0 ? [] : [length])).join('+'),
    ...figures.map((quantity) => cell(client, quantity)),
  ]);
  const headings = ['client', 'runs', ...figures.map((quantity) => quantity.title)];
  const head = `${colors.bold([scenario, variant].filter(Boolean).join(' '))}  ${title}`;
  return `${head}\n${renderTable(rows, { headings, textColumns: 1, gap: 2, colors })}`;
}

function formatQuantity(value: number, unit: Quantity['unit']): string {
  if (unit === 'ratio') return value.toFixed(2);
  return unit === 'µs' ? value.toFixed(1) : formatCount(value);
}

function cell({ runs, summary }: ClientResult, { name, unit }: Quantity): string {
  const spread = summary[name];
  if (!spread) return runs.length === 0 ? '' : 'never';
  const show = (value: number): string => formatQuantity(value, unit);
  const [middle, low, high] = [spread.median, spread.min, spread.max].map(show);
  // The median ignores runs without a value, so show how many there were.
  const missing = runs.length - spread.n;
  const range = low === high ? '' : ` (${low}–${high})`;
  return `${middle}${range}${missing > 0 ? `, no value in ${missing} runs` : ''}`;
}
