import type { Cluster } from '../cluster/cluster.ts';
import type { ClusterOptions } from '../cluster/cluster-options.ts';
import type { ParityScenario } from './types.ts';

export interface ScenarioDefinition {
  readonly cluster: ClusterOptions;
  /** Prepares the deployment before the clients start. */
  readonly before?: (cluster: Cluster) => Promise<void>;
  /** Injects the fault while the clients are writing or connecting. */
  readonly fault: (cluster: Cluster) => Promise<void>;
  /** How long the clients write after the fault. */
  readonly durationMs: number;
  /** Whether the clients can only connect once `fault` has run. */
  readonly startsLate?: true;
}

const defaultCluster: ClusterOptions = { replicas: 1, sentinels: 3 };

export const scenarios: Readonly<Record<ParityScenario, ScenarioDefinition>> = {
  // The application starts before the sentinels.
  'late start': {
    cluster: defaultCluster,
    before: async (cluster) => {
      await Promise.all(cluster.sentinels.map((_, i) => cluster.stopSentinel(i)));
    },
    fault: async (cluster) => {
      for (const sentinel of cluster.sentinels) await cluster.startSentinel(sentinel);
    },
    durationMs: 4000,
    startsLate: true,
  },
  // Sentinel demotes the old master after ten seconds. Until then, a client that stays there loses its writes.
  'planned failover': {
    cluster: defaultCluster,
    fault: async (cluster) => {
      const old = await cluster.master();
      await cluster.failover();
      await cluster.masterAfter(old);
    },
    durationMs: 2000,
  },
  crash: {
    cluster: defaultCluster,
    fault: async (cluster) => {
      const old = await cluster.master();
      await cluster.kill(old);
      await cluster.masterAfter(old);
    },
    durationMs: 5000,
  },
  hang: {
    cluster: defaultCluster,
    fault: async (cluster) => {
      const old = await cluster.master();
      await cluster.freeze(old);
      await cluster.masterAfter(old);
    },
    durationMs: 5000,
  },
  // No replica can be promoted.
  'no master': {
    cluster: { replicas: 0, sentinels: 3 },
    fault: async (cluster) => cluster.kill(await cluster.master()),
    // ioredis fails a command after about 10 s, and node-redis after 16 s.
    durationMs: 18_000,
  },
};
