import { formatCount } from '../../util/numbers.ts';
import type { ScenarioResult, Spread } from '../results.ts';
import { control, networkDelayMs } from './loads.ts';
import type { OperationName } from './operations.ts';

type Table = [headings: string[], rows: string[][]];

/** `load` is the ID of a load without its operation. */
type Column = [load: string, quantity: string, format: (spread: Spread) => string];

const rows: readonly [label: string, operation: OperationName, client: string][] = [
  ['_control: plain ioredis_', 'set', control],
  ['ioredis', 'set', 'switchmaster-ioredis6'],
  ['node-redis', 'set', 'switchmaster-node-redis6-default'],
  ['cache store', 'get', 'switchmaster-cache-manager'],
  ['BullMQ', 'jobs', 'switchmaster-ioredis6'],
  ['ioredis with `durable`', 'set', 'switchmaster-ioredis6-durable'],
  ['GLIDE', 'set', 'switchmaster-valkey-glide'],
  ['switchmaster proxy', 'set', 'switchmaster-proxy'],
  ['HAProxy', 'set', 'haproxy'],
];

export function ratioTable(results: readonly ScenarioResult[]): Table {
  const ratio = ({ median, min, max }: Spread): string =>
    `${median.toFixed(2)} (${min.toFixed(2)} to ${max.toFixed(2)})`;
  return tableOf(results, {
    'one at a time': ['1', 'ratio', ratio],
    '50 in flight': ['50', 'ratio', ratio],
    [`one at a time, ${networkDelayMs} ms of delay`]: ['1-delayed', 'ratio', ratio],
  });
}

export function costTable(results: readonly ScenarioResult[]): Table {
  const time = ({ median, min, max }: Spread): string =>
    `${Math.round(median)} µs (${Math.round(min)} to ${Math.round(max)})`;
  const rate = ({ median }: Spread): string => formatCount(Number(median.toPrecision(2)));
  const factor = ({ median }: Spread): string => `${median.toFixed(1)}×`;
  return tableOf(results, {
    'added per round trip': ['1', 'added', time],
    'per second': ['1', 'figure', rate],
    'CPU time': ['1', 'cpuRatio', factor],
    'per second with 50': ['50', 'figure', rate],
    'CPU time with 50': ['50', 'cpuRatio', factor],
  });
}

function tableOf(results: readonly ScenarioResult[], columns: Readonly<Record<string, Column>>): Table {
  const cells = (operation: OperationName, name: string): string[] =>
    Object.values(columns).map(([load, quantity, format]) => {
      const result = results.find(({ scenario }) => scenario === `${operation}-${load}`);
      const spread = result?.clients.find(({ client }) => client === name)?.summary[quantity];
      return spread ? format(spread) : '–';
    });
  return [
    ['client', ...Object.keys(columns)],
    rows.map(([label, operation, client]) => [label, ...cells(operation, client)]),
  ];
}
