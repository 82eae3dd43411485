import { clientSpec } from '../../clients/index.ts';
import type { ClientSpec } from '../../clients/types.ts';
import type { OperationName } from './operations.ts';

/** `delayed` adds {@link networkDelayMs} to each round trip to the master. */
export type Network = 'loopback' | 'delayed';

export const networkDelayMs = 1;

export interface ThroughputLoad {
  readonly id: string;
  readonly title: string;
  readonly operation: OperationName;
  readonly inFlight: number;
  readonly network: Network;
  readonly clients: readonly string[];
}

/** A plain client is compared with a second process of itself, which shows the error of the method. */
export const control = 'plain-ioredis6';

export function baselineOf({ name, kind, baseline }: ClientSpec): string | undefined {
  return kind === 'plain' ? name : baseline;
}

const titles: Readonly<Record<OperationName, string>> = {
  set: 'SET',
  read: 'GET',
  get: 'cache get()',
  wrap: 'cache wrap() on a miss',
  jobs: 'BullMQ jobs',
};

const ours = (...names: readonly string[]): string[] => names.map((name) => `switchmaster-${name}`);
const adapters = ours('ioredis6', 'node-redis6-default', 'valkey-glide');
const readers = ours('ioredis6-replicas', 'node-redis6-replicas');
const withOptions = [...ours('node-redis6', 'ioredis6-durable', 'node-redis6-durable'), ...readers];
const caches = ours('cache-manager');

export const publishedLoads: readonly ThroughputLoad[] = [
  ...tableColumns('set', [control, ...adapters, ...ours('ioredis6-durable', 'proxy'), 'haproxy']),
  ...tableColumns('get', caches),
  ...tableColumns('jobs', ours('ioredis6')),
];

/** The loads of a run without `--report`. */
export const allLoads: readonly ThroughputLoad[] = [
  load('set', 1, [control, ...adapters]),
  load('set', 1, adapters, 'delayed'),
  load('set', 50, [...adapters, ...withOptions]),
  load('set', 500, adapters),
  load('set', 5000, adapters),
  load('read', 50, readers),
  ...tableColumns('get', caches),
  load('wrap', 50, caches),
  ...tableColumns('jobs', ours('ioredis6')),
];

/** Replaces the clients of each load with those of `names` that can run it. */
export function withClients(loads: readonly ThroughputLoad[], names: readonly string[]): ThroughputLoad[] {
  return loads
    .map((each) => ({ ...each, clients: names.filter((name) => canRun(name, each.operation)) }))
    .filter(({ clients }) => clients.length > 0);
}

function canRun(name: string, operation: OperationName): boolean {
  const baseline = baselineOf(clientSpec(name));
  // BullMQ needs the ioredis client itself, which the factory does not expose.
  if (operation === 'jobs') return baseline === 'plain-ioredis6' && name !== 'switchmaster-factory';
  if (operation === 'get' || operation === 'wrap') return baseline === 'plain-keyv';
  return baseline !== undefined && baseline !== 'plain-keyv';
}

function tableColumns(operation: OperationName, clients: readonly string[]): ThroughputLoad[] {
  return [load(operation, 1, clients), load(operation, 50, clients), load(operation, 1, clients, 'delayed')];
}

function load(
  operation: OperationName,
  inFlight: number,
  clients: readonly string[],
  network: Network = 'loopback',
): ThroughputLoad {
  const id = `${operation}-${inFlight}`;
  const title = `${titles[operation]}, ${inFlight === 1 ? 'one at a time' : `${inFlight} in flight`}`;
  const names =
    network === 'loopback'
      ? { id, title }
      : { id: `${id}-delayed`, title: `${title}, ${networkDelayMs} ms of network delay` };
  return { ...names, operation, inFlight, network, clients };
}
