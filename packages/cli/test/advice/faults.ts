import type { Cluster, ClusterNode } from '@switchmaster/testing';

/** A misconfiguration, and the rule that detects it. */
export interface Fault {
  readonly rule: string;
  readonly title: string;
  /** Applies the fault to the servers that are running. */
  readonly inject: (cluster: Cluster) => Promise<void>;
}

type Args = readonly [string, ...(string | number)[]];

const running = <T extends { readonly state: string }>(servers: readonly T[]): T[] =>
  servers.filter(({ state }) => state === 'running');

async function sendToAll(
  servers: readonly { command(...args: Args): Promise<unknown> }[],
  ...args: Args
): Promise<void> {
  for (const server of servers)
    await server.command(...args).catch((error: unknown) => {
      // A loading node, or a sentinel without the master, cannot be configured.
      if (!(error instanceof Error && /^LOADING|No such master/.test(error.message))) throw error;
    });
}

const atNodes =
  (...setting: readonly (string | number)[]): Fault['inject'] =>
  ({ nodes }) =>
    sendToAll(running(nodes), 'CONFIG', 'SET', ...setting);

const atSentinels =
  (...setting: readonly (string | number)[]): Fault['inject'] =>
  ({ sentinelHandles, name }) =>
    sendToAll(running(sentinelHandles), 'SENTINEL', 'SET', name, ...setting);

/** The running nodes whose role is replica. */
async function runningReplicas({ nodes }: Cluster): Promise<ClusterNode[]> {
  const roles = await Promise.all(
    running(nodes).map(async (node) => [node, ((await node.command('ROLE')) as unknown[])[0]] as const),
  );
  return roles.filter(([, role]) => role === 'slave').map(([node]) => node);
}

const last = <T>(servers: readonly T[]): T[] => servers.slice(-1);

/** Stops one more replica and one more sentinel, unless they are the last ones. */
export async function stopMoreServers(cluster: Cluster): Promise<void> {
  const [, replica] = await runningReplicas(cluster);
  if (replica) await cluster.kill(replica);
  const [, sentinel] = running(cluster.sentinelHandles);
  if (sentinel) await cluster.stopSentinel(sentinel.address);
}

/** Every fault for which the doctor prints commands. */
export const faults: readonly Fault[] = [
  { rule: 'persistence', title: 'persistence is off', inject: atNodes('appendonly', 'no') },
  { rule: 'min-replicas', title: 'it is 0', inject: atNodes('min-replicas-to-write', 0) },
  {
    rule: 'min-replicas',
    title: 'it exceeds the number of replicas',
    inject: atNodes('min-replicas-to-write', 3),
  },
  { rule: 'writable-replica', title: 'replicas are writable', inject: atNodes('replica-read-only', 'no') },
  { rule: 'protected-mode', title: 'other hosts are rejected', inject: atNodes('protected-mode', 'yes') },
  {
    rule: 'node-settings',
    title: 'one node differs',
    inject: ({ nodes }) =>
      sendToAll(last(running(nodes)), 'CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lfu'),
  },
  {
    rule: 'replica-priority',
    title: 'no replica may be promoted',
    inject: async (cluster) =>
      sendToAll(await runningReplicas(cluster), 'CONFIG', 'SET', 'replica-priority', 0),
  },
  {
    rule: 'replica-priority',
    title: 'one replica is preferred',
    inject: async (cluster) =>
      sendToAll(last(await runningReplicas(cluster)), 'CONFIG', 'SET', 'replica-priority', 50),
  },
  { rule: 'down-after', title: 'it is too short', inject: atSentinels('down-after-milliseconds', 900) },
  { rule: 'failover-timeout', title: 'it is too short', inject: atSentinels('failover-timeout', 2000) },
  {
    rule: 'failover-timeout',
    title: 'it is too long',
    inject: atSentinels('failover-timeout', 180_000),
  },
  { rule: 'quorum', title: 'it exceeds the number of sentinels', inject: atSentinels('quorum', 9) },
  { rule: 'quorum', title: 'a quorum of one', inject: atSentinels('quorum', 1) },
  {
    rule: 'sentinel-settings',
    title: 'one sentinel differs',
    inject: ({ sentinelHandles, name }) =>
      sendToAll(last(running(sentinelHandles)), 'SENTINEL', 'SET', name, 'parallel-syncs', 3),
  },
  {
    rule: 'name-unknown',
    title: 'a sentinel does not monitor the master',
    inject: ({ sentinelHandles, name }) =>
      sendToAll(running(sentinelHandles).slice(1).slice(-1), 'SENTINEL', 'REMOVE', name),
  },
  {
    rule: 'wrong-master',
    title: 'a replica of a replica',
    inject: async (cluster) => {
      const [first, second] = await runningReplicas(cluster);
      if (first && second) await second.command('REPLICAOF', first.host, first.port);
    },
  },
  {
    rule: 'stale-master',
    title: 'a second master',
    inject: async (cluster) => sendToAll(last(await runningReplicas(cluster)), 'REPLICAOF', 'NO', 'ONE'),
  },
];
