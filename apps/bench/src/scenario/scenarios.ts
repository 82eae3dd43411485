import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, ClusterNode, ClusterOptions } from '@switchmaster/testing';
import type { Mode } from './messages.ts';
import { startGuard, switchOver } from './cli-process.ts';

/** A fault, and how long the clients are observed after it. */
export interface Scenario {
  readonly id: string;
  readonly title: string;
  /** Description of the fault, for display. */
  readonly action: string;
  /** Default: a master, two replicas and three sentinels with `down-after-milliseconds 1000`. */
  readonly cluster?: ClusterOptions;
  /** The load profile. Default: the one chosen on the command line. */
  readonly mode?: Mode;
  /** Gives each client its own servers, because the load saturates them or the timing is sensitive. */
  readonly needsOwnServers?: boolean;
  /** Runs only when named in `--scenario`. */
  readonly isOptIn?: boolean;
  /** Prepares the deployment before the clients connect. The returned object is closed at the end. */
  readonly prepare?: (cluster: Cluster) => Promise<AsyncDisposable | void>;
  readonly fault: (cluster: Cluster, master: ClusterNode) => Promise<unknown>;
  /** The run ends once all clients have recovered, between `minMs` and `maxMs` after the fault. */
  readonly minMs: number;
  readonly maxMs: number;
  /** The old master accepts writes until it is demoted, so the run continues past the demotion. */
  readonly demotes?: boolean;
}

const killed: Scenario = {
  id: 'crash',
  title: 'killed master',
  action: 'kill -9',
  fault: (cluster, master) => cluster.kill(master),
  minMs: 5000,
  maxMs: 9000,
};

const frozen: Scenario = {
  id: 'hang',
  title: 'frozen master',
  action: 'SIGSTOP',
  fault: (cluster, master) => cluster.freeze(master),
  minMs: 8000,
  maxMs: 8000,
};

const planned: Scenario = {
  id: 'failover',
  title: 'planned failover',
  action: 'SENTINEL FAILOVER',
  fault: (cluster) => cluster.failover(),
  minMs: 3000,
  maxMs: 18_000,
  demotes: true,
  needsOwnServers: true,
};

/** After a split vote, the two remaining sentinels retry after twice `failoverTimeoutMs`. */
const partitioned: ClusterOptions = { proxied: true, failoverTimeoutMs: 2000 };

const minority: Scenario = {
  ...killed,
  id: 'minority',
  title: "partition, clients on the old master's side",
  isOptIn: true,
  action: 'master, one sentinel and clients are isolated until 2 s after the failover',
  mode: 'moderate',
  cluster: partitioned,
  fault: async (cluster, master) => {
    const [sentinel = master] = cluster.sentinelHandles;
    await cluster.isolate([master, sentinel], { clients: 'inside' });
    await cluster.masterAfter(master);
    await sleep(2000);
    await cluster.heal();
    await sleep(3000);
  },
  maxMs: 14_000,
};

/** A crash at several values of `down-after-milliseconds`, with the guard and without it. */
const slowSentinels = [200, 500, 1000, 5000, 30_000].flatMap((downAfterMs): Scenario[] => {
  const action = `kill -9, down-after-milliseconds ${downAfterMs}`;
  const common = { ...killed, action, cluster: { downAfterMs }, isOptIn: true };
  return [
    {
      ...common,
      id: `guarded-crash:${downAfterMs}`,
      title: 'killed master, with the guard',
      prepare: (cluster) => startGuard(cluster),
    },
    { ...common, id: `unguarded-crash:${downAfterMs}`, minMs: downAfterMs + 4000, maxMs: downAfterMs + 8000 },
  ];
});

export const scenarios: readonly Scenario[] = [
  killed,
  frozen,
  planned,
  minority,
  {
    ...minority,
    id: 'minority-min-replicas',
    title: `${minority.title}, with min-replicas-to-write 1`,
    cluster: { ...partitioned, nodeConfig: { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '1' } },
  },
  ...slowSentinels,
  {
    ...planned,
    id: 'failover-bulk',
    title: 'planned failover under bulk writes',
    action: 'SENTINEL FAILOVER, 5,000 writes in flight',
    mode: 'bulk',
    needsOwnServers: true,
    minMs: 4500,
    maxMs: 4500,
  },
  {
    ...frozen,
    id: 'hang-counters',
    title: 'frozen master under INCR',
    action: 'SIGSTOP, 100 INCRs per second',
    mode: 'counters',
  },
  {
    ...killed,
    id: 'no-master-reads',
    title: 'replica reads without a master',
    action: 'kill -9, replica-priority 0',
    mode: 'reads',
    cluster: { nodeConfig: { 'replica-priority': '0' } },
    minMs: 12_000,
    maxMs: 12_000,
  },
  {
    ...planned,
    id: 'failover-min-replicas',
    title: 'planned failover with min-replicas-to-write 1',
    cluster: { nodeConfig: { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '10' } },
  },
  {
    ...planned,
    id: 'failover-distant-leader',
    title: 'planned failover with 50 ms of latency to the leader',
    cluster: { proxied: true },
    prepare: async (cluster) => {
      for (const leader of cluster.sentinelHandles.slice(0, 1)) cluster.proxy(leader).delayMs = 50;
    },
  },
  {
    ...planned,
    id: 'coordinated',
    title: 'coordinated failover of Valkey 9',
    action: 'SENTINEL FAILOVER COORDINATED',
    isOptIn: true,
    mode: 'pipelined',
    // With 1000, the sentinels mark a master as down during the handover.
    cluster: { downAfterMs: 5000 },
    fault: async (cluster) => {
      for (const leader of cluster.sentinelHandles.slice(0, 1))
        await cluster.sentinelCommand(leader, 'SENTINEL', 'FAILOVER', cluster.name, 'COORDINATED');
    },
    needsOwnServers: false,
    minMs: 5000,
  },
  {
    ...planned,
    id: 'switchover',
    title: 'switchover',
    action: 'switchmaster switchover',
    isOptIn: true,
    // The pause of the master also delays the sentinels' pings.
    cluster: { downAfterMs: 5000 },
    prepare: async (cluster) => void (await cluster.settled()),
    fault: (cluster) => switchOver(cluster),
  },
];

export function scenarioNamed(id: string): Scenario {
  const found = scenarios.find((scenario) => scenario.id === id);
  if (found) return found;
  throw new Error(
    `Unknown scenario '${id}'. Expected one of ${scenarios.map((scenario) => scenario.id).join(', ')}.`,
  );
}
