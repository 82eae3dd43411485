import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { Cluster } from '@switchmaster/testing';
import type { Contestant } from '../contestants/contestant.ts';
import { contestant } from '../contestants/index.ts';
import { type Figure, resultOf, type Run, type ScenarioResult, type SectionName } from './results.ts';

/** What `turn.ts` measures. */
export type Measure = 'set' | 'get' | 'wrap' | 'turns' | 'heap';

export interface Load {
  readonly section: SectionName;
  readonly id: string;
  readonly title: string;
  readonly unit: Figure['unit'];
  readonly measure: Measure;
  readonly level: number;
  /** How often both clients have a turn, if nobody says. */
  readonly rounds: number;
  /** Who is measured, if nobody says. */
  readonly clients: readonly string[];
  /** Whether it is for stores of a cache, or for clients. Default: for both. */
  readonly ofCaches?: boolean;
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
    return { ...throughput, id: `set-${level}`, title, measure: 'set', level, clients, ofCaches: false };
  }),
  {
    ...throughput,
    id: 'read-50',
    title: `GET, ${inFlight(50)}`,
    measure: 'get',
    level: 50,
    clients: readers,
    ofCaches: false,
  },
  ...[1, 50].map((level): Load => {
    const title = `get() of a cache, ${inFlight(level)}`;
    return {
      ...throughput,
      id: `get-${level}`,
      title,
      measure: 'get',
      level,
      clients: caches,
      ofCaches: true,
    };
  }),
  {
    ...throughput,
    id: 'wrap-50',
    title: `wrap() of a cache that misses, ${inFlight(50)}`,
    measure: 'wrap',
    level: 50,
    clients: caches,
    ofCaches: true,
  },
  ...[30, 60].map((level): Load => {
    const title = `99th percentile of a write, where every turn of the event loop takes ${level} ms`;
    return {
      section: 'latency',
      id: `turns-${level}`,
      title,
      unit: 'ms',
      measure: 'turns',
      level,
      rounds: 3,
      clients: adapters,
      ofCaches: false,
    };
  }),
  {
    section: 'resources',
    id: 'heap',
    title: 'heap of one more client',
    unit: 'bytes',
    measure: 'heap',
    level: 1,
    rounds: 2,
    clients: [...adapters, ...caches],
  },
];

const program = fileURLToPath(new URL('turn.ts', import.meta.url));

/**
 * Compares clients with the plain one of their library. In each round both have a turn, in alternating order, and a ratio is that
 * of one round: what disturbs the machine disturbs both.
 */
export async function measureLoad(
  cluster: Cluster,
  load: Load,
  chosen: readonly Contestant[],
  rounds: number,
): Promise<ScenarioResult> {
  const { id, title, unit, measure, level, ofCaches } = load;
  const { host, port } = await cluster.master();
  const seen = new Map<Contestant, Run[]>();
  const turn = async ({ name, startProxy }: Contestant): Promise<number> => {
    await using proxy = await startProxy?.(cluster);
    const address = proxy?.address ?? { host, port };
    const deployment = JSON.stringify({ name: cluster.name, sentinels: cluster.sentinels, address });
    // Without the condition that leads to the sources, the packages are loaded as they are built.
    const args = ['--import=tsx', program, measure, `${level}`, name, deployment];
    const { stdout } = await promisify(execFile)(process.execPath, args);
    return Number(stdout);
  };
  for (const one of chosen) {
    if (one.plain === undefined) continue;
    if (ofCaches !== undefined && ofCaches !== (one.plain === 'plain-keyv')) continue;
    const plain = contestant(one.plain);
    for (let run = 1; run <= rounds; run++) {
      const first = run % 2 === 0 ? await turn(plain) : undefined;
      const figure = await turn(one);
      const base = first ?? (await turn(plain));
      seen.set(one, [
        ...(seen.get(one) ?? []),
        {
          run,
          figures: { figure, plain: base, ratio: unit === 'per second' ? figure / base : base / figure },
        },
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
    ],
    clients: [...seen].map(([one, runs]) => resultOf(one, runs)),
  };
}
