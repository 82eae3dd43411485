import type { Client, Deployment } from '../clients/types.ts';
import { clientSpec } from '../clients/index.ts';
import { heapUsed } from '../util/heap.ts';
import { type EpisodeResult, runEpisode } from './episode.ts';
import { planOf } from './plan.ts';
import { Servers } from './servers.ts';
import { type Summary, summarize } from './summary.ts';

export interface ChaosOptions {
  readonly seed: number;
  readonly seconds: number;
  readonly episodes: number;
  readonly first: number;
  readonly clusters: number;
  readonly rate: number;
}

/** One client per adapter. */
const adapterClients = {
  ioredis: 'switchmaster-ioredis6',
  'node-redis': 'switchmaster-node-redis6',
  'cache-manager': 'switchmaster-cache-deletes',
};
/** Heap growth beyond this counts as a leak. */
const maxGrowthMiB = 12;

/**
 * Runs episodes on several deployments in parallel. Each stops at the time limit or at its first violation.
 */
export async function runChaos(
  options: ChaosOptions,
  onOutcome: (outcome: EpisodeResult) => void,
): Promise<Summary & { memory: object | undefined }> {
  const { seed, first, episodes, seconds, clusters, rate: perSecond } = options;
  const endMs = performance.now() + seconds * 1000;
  const outcomes: EpisodeResult[] = [];
  const heapSamples: number[] = [];
  let next = first;

  const runOnOneCluster = async (): Promise<void> => {
    await using servers = await Servers.start();
    const clients = await connectAll(servers);
    try {
      while (next < first + episodes && performance.now() < endMs) {
        const number = next++;
        const outcome = await runEpisode({ servers, clients, perSecond }, number, planOf(seed, number));
        outcomes.push(outcome);
        heapSamples.push(heapUsed() / 2 ** 20);
        onOutcome(outcome);
        // After a violation the servers can be in any state.
        if (outcome.violations.length > 0) return;
      }
    } finally {
      await Promise.allSettled(Object.values(clients).map((client) => client.close()));
    }
  };
  await Promise.all(Array.from({ length: Math.min(clusters, episodes) }, runOnOneCluster));
  const summary = summarize(seed, outcomes);
  const memory = heapTrend(heapSamples);
  if (!memory || memory.lastMiB <= memory.firstMiB + maxGrowthMiB) return { ...summary, memory };
  const growth = `memory grew from ${memory.firstMiB} to ${memory.lastMiB} MiB`;
  return { ...summary, memory, violations: [...summary.violations, growth] };
}

async function connectAll({ cluster }: Servers): Promise<Record<string, Client>> {
  const { name, sentinels } = cluster;
  const deployment: Deployment = { name, sentinels, address: await cluster.master() };
  const clients: Record<string, Client> = {};
  for (const [label, clientName] of Object.entries(adapterClients))
    clients[label] = await clientSpec(clientName).connect(deployment);
  return clients;
}

/** The minimum heap size in the first and in the last third of a run. `undefined` if the run is too short. */
function heapTrend(heapSamples: readonly number[]): { firstMiB: number; lastMiB: number } | undefined {
  const third = Math.floor(heapSamples.length / 3);
  if (third < 3) return undefined;
  const lowest = (samples: readonly number[]): number => Math.round(Math.min(...samples) * 10) / 10;
  return { firstMiB: lowest(heapSamples.slice(0, third)), lastMiB: lowest(heapSamples.slice(-third)) };
}
