import type { ScenarioResult, Spread } from '../results.ts';
import { control, networkDelayMs } from './loads.ts';
import type { OperationName } from './operations.ts';

type Table = [headings: string[], rows: string[][]];

const rows: readonly [label: string, operation: OperationName, client: string][] = [
  ['_control: plain ioredis_', 'set', control],
  ['ioredis', 'set', 'switchmaster-ioredis6'],
  ['node-redis', 'set', 'switchmaster-node-redis6-default'],
  ['cache store', 'get', 'switchmaster-cache-manager'],
  ['BullMQ', 'jobs', 'switchmaster-ioredis6'],
  ['ioredis with `durable: { replicas: 1 }`', 'set', 'switchmaster-ioredis6-durable'],
  ['GLIDE', 'set', 'switchmaster-valkey-glide'],
  ['switchmaster proxy', 'set', 'switchmaster-proxy'],
  ['HAProxy', 'set', 'haproxy'],
];

/** The heading of each column, and the ID of its load without the operation. */
const columns: Readonly<Record<string, string>> = {
  'one at a time': '1',
  '50 in flight': '50',
  [`one at a time, ${networkDelayMs} ms of delay`]: '1-delayed',
};

export function ratioTable(results: readonly ScenarioResult[]): Table {
  const cells = (operation: OperationName, name: string): string[] =>
    Object.values(columns).map((load) => {
      const result = results.find(({ scenario }) => scenario === `${operation}-${load}`);
      const spread = result?.clients.find(({ client }) => client === name)?.summary['ratio'];
      return spread ? formatSpread(spread) : '–';
    });
  return [
    ['client', ...Object.keys(columns)],
    rows.map(([label, operation, client]) => [label, ...cells(operation, client)]),
  ];
}

function formatSpread({ median, min, max }: Spread): string {
  return `${median.toFixed(2)} (${min.toFixed(2)} to ${max.toFixed(2)})`;
}
