import { ClientProcess } from './client-process.ts';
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

/** One client per adapter, and one with the early move. */
const adapterClients = {
  ioredis: 'switchmaster-ioredis6',
  'ioredis-promotion': 'switchmaster-ioredis6-promotion',
  'node-redis': 'switchmaster-node-redis6',
  'cache-manager': 'switchmaster-cache-deletes',
};
/** Heap growth of a client process beyond this counts as a leak. */
const maxGrowthMiB = 6;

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
  const problems: string[] = [];
  const trends: HeapTrend[] = [];
  let next = first;
  const hasEpisodes = (): boolean => next < first + episodes && performance.now() < endMs;

  /** Runs episodes on a new deployment. Resolves with whether another one must replace it. */
  const runOnOneCluster = async (): Promise<boolean> => {
    await using servers = await Servers.start();
    await using clients = new ClientProcess();
    const { name, sentinels } = servers.cluster;
    await clients.connect(adapterClients, { name, sentinels, address: await servers.cluster.master() });
    const heapSamples: number[] = [];
    while (hasEpisodes()) {
      const number = next++;
      const outcome = await runEpisode({ servers, clients, perSecond }, number, planOf(seed, number));
      outcomes.push(outcome);
      onOutcome(outcome);
      // After a violation the servers and the clients can be in any state.
      if (outcome.violations.length > 0) return false;
      if (outcome.skipped) break;
      heapSamples.push(await clients.call('heapMiB'));
    }
    problems.push(...(await clients.call('close')));
    const trend = heapTrend(heapSamples);
    if (trend) trends.push(trend);
    return hasEpisodes();
  };
  const work = async (): Promise<void> => {
    while (await runOnOneCluster());
  };
  await Promise.all(Array.from({ length: Math.min(clusters, episodes) }, work));
  const [memory] = trends.toSorted((a, b) => growthOf(b) - growthOf(a));
  if (memory && growthOf(memory) > maxGrowthMiB) {
    problems.push(`memory grew from ${memory.firstMiB} to ${memory.lastMiB} MiB`);
  }
  const summary = summarize(seed, outcomes);
  return { ...summary, memory, violations: [...summary.violations, ...problems] };
}

interface HeapTrend {
  readonly firstMiB: number;
  readonly lastMiB: number;
}

function growthOf({ firstMiB, lastMiB }: HeapTrend): number {
  return lastMiB - firstMiB;
}

/** The minimum heap size in the first and in the last third of a run. `undefined` if the run is too short. */
function heapTrend(heapSamples: readonly number[]): HeapTrend | undefined {
  const third = Math.floor(heapSamples.length / 3);
  if (third < 3) return undefined;
  const lowest = (samples: readonly number[]): number => Math.round(Math.min(...samples) * 10) / 10;
  return { firstMiB: lowest(heapSamples.slice(0, third)), lastMiB: lowest(heapSamples.slice(-third)) };
}
