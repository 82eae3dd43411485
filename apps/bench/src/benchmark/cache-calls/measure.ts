import { fileURLToPath } from 'node:url';
import { startCluster } from '@switchmaster/testing';
import { formatCount } from '../../util/numbers.ts';
import { RemoteProcess } from '../../util/remote.ts';
import { medianOf, resultOf, type Run, type ScenarioResult } from '../results.ts';
import { callNames, type CallName } from './calls.ts';
import type { CacheHost } from './client-main.ts';
import { valueTitles, type ValueKind } from './values.ts';

interface Size {
  /** The number of keys. */
  readonly size: number;
  /** How often a call is repeated in each round. */
  readonly repeats: number;
  readonly value: ValueKind;
}

export interface CacheCallMethod {
  readonly rounds: number;
  readonly sizes: readonly Size[];
}

export const cacheCallMethod: CacheCallMethod = {
  rounds: 7,
  sizes: [
    { size: 1, repeats: 1000, value: 'tiny' },
    { size: 50, repeats: 100, value: 'tiny' },
    { size: 20_000, repeats: 1, value: 'tiny' },
    { size: 1, repeats: 200, value: 'html' },
    { size: 1, repeats: 200, value: 'records' },
  ],
};

export const cacheCallIds: readonly string[] = cacheCallMethod.sizes.map(idOf);

const ours = { name: 'switchmaster-cache-manager', kind: 'ours' } as const;
const peer = { name: '@keyv/redis', kind: 'plain' } as const;
const program = fileURLToPath(new URL('client-main.ts', import.meta.url));

/** Compares the CPU time per key of cache-manager's calls on our store and on `@keyv/redis`. */
export async function measureCacheCalls({ rounds, sizes }: CacheCallMethod): Promise<ScenarioResult[]> {
  // Without a replica, a busy machine cannot cause a failover.
  await using cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  const { host, port } = await cluster.master();
  const deployment = { name: cluster.name, sentinels: cluster.sentinels, address: { host, port } };
  await using ourProcess = new RemoteProcess<CacheHost>(program);
  await using peerProcess = new RemoteProcess<CacheHost>(program);
  await Promise.all([
    ourProcess.call('connect', true, deployment),
    peerProcess.call('connect', false, deployment),
  ]);
  const results: ScenarioResult[] = [];
  for (const size of sizes) {
    const [ourRuns = [], peerRuns = []] = await alternate([ourProcess, peerProcess], rounds, size);
    results.push({
      scenario: idOf(size),
      title: titleOf(size),
      variant: 'µs of CPU time per key',
      figures: callNames.map((name) => ({ name, title: name, unit: 'µs' })),
      clients: [resultOf(ours, ourRuns), resultOf(peer, peerRuns)],
    });
  }
  return results;
}

/** The headings and rows of the published table. */
export function cacheCallTable(results: readonly ScenarioResult[]): [string[], string[][]] {
  const cell = (result: ScenarioResult, call: CallName): string => {
    const [own, other] = [ours, peer].map(({ name }) => formatMicros(medianOf(result, name, call) ?? NaN));
    return `${own} (${other})`;
  };
  return [
    ['call', ...results.map(({ title }) => title)],
    callNames.map((call) => [`\`${call}\``, ...results.map((result) => cell(result, call))]),
  ];
}

/** The processes take turns at each call, so that a change in the machine's speed affects both. Round 0 is a warm-up. */
async function alternate(
  processes: readonly RemoteProcess<CacheHost>[],
  rounds: number,
  { size, repeats, value }: Size,
): Promise<Run[][]> {
  const runs = processes.map((): Run[] => []);
  for (let run = 0; run <= rounds; run++) {
    const turns = processes.map((child) => ({ child, figures: {} as Record<string, number> }));
    for (const call of callNames)
      for (const { child, figures } of run % 2 === 0 ? turns : turns.toReversed())
        figures[call] = await child.call('run', call, size, repeats, value);
    if (run > 0) for (const [at, { figures }] of turns.entries()) runs[at]?.push({ run, figures });
  }
  return runs;
}

function formatMicros(micros: number): string {
  return micros < 10 ? micros.toFixed(1) : formatCount(micros);
}

function titleOf({ size, value }: Size): string {
  return valueTitles[value] ?? `${formatCount(size)} ${size === 1 ? 'key' : 'keys'}`;
}

function idOf({ size, value }: Size): string {
  return `cache-calls-${value === 'tiny' ? size : value}`;
}
