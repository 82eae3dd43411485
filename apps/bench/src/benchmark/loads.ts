import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { Cluster } from '@switchmaster/testing';
import type { ClientSpec } from '../clients/types.ts';
import { clientSpec } from '../clients/index.ts';
import { type Quantity, resultOf, type Run, type ScenarioResult, type SectionName } from './results.ts';

/** The measurements that `sample-main.ts` can take. */
export type Measure = 'set' | 'get' | 'wrap' | 'jobs' | 'latency' | 'heap';

export interface Sample {
  readonly value: number;
  /** The CPU time per operation of the client and of its proxy, in microseconds. Only for rates. */
  readonly cpuUs?: number;
}

export interface Load {
  readonly section: SectionName;
  readonly id: string;
  readonly title: string;
  readonly unit: Quantity['unit'];
  readonly measure: Measure;
  readonly level: number;
  /** Default number of rounds. Each round measures the client and its baseline once. */
  readonly rounds: number;
  /** Default clients. */
  readonly clients: readonly string[];
  /** `true`: cache stores only. `false`: Redis clients only. Default: both. */
  readonly forCaches?: boolean;
}

const inFlight = (level: number): string => (level === 1 ? 'one at a time' : `${level} in flight`);
const throughput = { section: 'throughput', unit: 'per second', rounds: 5 } as const;
const ours = (...names: readonly string[]): string[] => names.map((name) => `switchmaster-${name}`);
const adapters = ours('ioredis6', 'node-redis6-default', 'valkey-glide');
const readers = ours('ioredis6-replicas', 'node-redis6-replicas');
const withOptions = [...ours('node-redis6', 'ioredis6-durable', 'node-redis6-durable'), ...readers];
const caches = ours('cache-manager');

export const loads: readonly Load[] = [
  ...[1, 50, 500, 5000].map((level): Load => {
    const title = `SET, ${inFlight(level)}`;
    const clients = level === 50 ? [...adapters, ...withOptions] : adapters;
    return { ...throughput, id: `set-${level}`, title, measure: 'set', level, clients, forCaches: false };
  }),
  {
    ...throughput,
    id: 'read-50',
    title: `GET, ${inFlight(50)}`,
    measure: 'get',
    level: 50,
    clients: readers,
    forCaches: false,
  },
  ...[1, 50].map((level): Load => {
    const title = `cache get(), ${inFlight(level)}`;
    return {
      ...throughput,
      id: `get-${level}`,
      title,
      measure: 'get',
      level,
      clients: caches,
      forCaches: true,
    };
  }),
  {
    ...throughput,
    id: 'wrap-50',
    title: `cache wrap() on a miss, ${inFlight(50)}`,
    measure: 'wrap',
    level: 50,
    clients: caches,
    forCaches: true,
  },
  ...[1, 50].map((level): Load => ({
    ...throughput,
    id: `jobs-${level}`,
    title: `BullMQ jobs, ${inFlight(level)}`,
    measure: 'jobs',
    level,
    clients: ours('ioredis6'),
    forCaches: false,
  })),
  ...[30, 60].map((level): Load => {
    const title = `p99 write latency, ${level} ms of CPU work per event-loop iteration`;
    return {
      section: 'latency',
      id: `turns-${level}`,
      title,
      unit: 'ms',
      measure: 'latency',
      level,
      rounds: 3,
      clients: adapters,
      forCaches: false,
    };
  }),
  {
    section: 'resources',
    id: 'heap',
    title: 'heap per additional client',
    unit: 'bytes',
    measure: 'heap',
    level: 1,
    rounds: 2,
    clients: [...adapters, ...caches],
  },
];

const cpuQuantities: readonly Quantity[] = [
  { name: 'cpu', title: 'CPU µs each', unit: 'µs' },
  { name: 'cpuRatio', title: 'CPU ratio', unit: 'ratio' },
];

const program = fileURLToPath(new URL('sample-main.ts', import.meta.url));

/**
 * Compares each client with the plain client of its library. Every round measures both, in alternating order,
 * and ratios are computed per round, so that background load affects both sides equally.
 */
export async function measureLoad(
  cluster: Cluster,
  load: Load,
  selected: readonly ClientSpec[],
  rounds: number,
): Promise<ScenarioResult> {
  const { id, title, unit, measure, level, forCaches } = load;
  const { host, port } = await cluster.master();
  const runsByClient = new Map<ClientSpec, Run[]>();
  const sample = async ({ name, startProxy }: ClientSpec): Promise<Sample> => {
    await using proxy = await startProxy?.(cluster);
    const address = proxy?.address ?? { host, port };
    const deployment = JSON.stringify({ name: cluster.name, sentinels: cluster.sentinels, address });
    // No `@switchmaster/source` condition here: the built packages are measured.
    const args = ['--import=tsx', program, measure, `${level}`, name, deployment, `${proxy?.pid ?? ''}`];
    const { stdout } = await promisify(execFile)(process.execPath, args);
    return JSON.parse(stdout) as Sample;
  };
  for (const client of selected) {
    if (client.baseline === undefined) continue;
    if (forCaches !== undefined && forCaches !== (client.baseline === 'plain-keyv')) continue;
    const plain = clientSpec(client.baseline);
    for (let run = 1; run <= rounds; run++) {
      const first = run % 2 === 0 ? await sample(plain) : undefined;
      const own = await sample(client);
      const base = first ?? (await sample(plain));
      runsByClient.set(client, [
        ...(runsByClient.get(client) ?? []),
        { run, figures: compare(own, base, unit) },
      ]);
    }
  }
  return {
    scenario: id,
    title,
    figures: [
      { name: 'figure', title: unit, unit },
      { name: 'plain', title: 'plain client', unit },
      { name: 'ratio', title: 'ratio', unit: 'ratio' },
      ...(unit === 'per second' ? cpuQuantities : []),
    ],
    clients: [...runsByClient].map(([client, runs]) => resultOf(client, runs)),
  };
}

function compare(own: Sample, plain: Sample, unit: Quantity['unit']): Run['figures'] {
  return {
    figure: own.value,
    plain: plain.value,
    ratio: unit === 'per second' ? own.value / plain.value : plain.value / own.value,
    ...(own.cpuUs && plain.cpuUs && { cpu: own.cpuUs, cpuRatio: own.cpuUs / plain.cpuUs }),
  };
}
