import { Cluster } from './cluster.ts';
import { type ClusterOptions, type ResolvedOptions, resolveOptions } from './cluster-options.ts';
import { until } from '../eventually.ts';
import type { ClusterNode } from './member.ts';
import { toList } from '../wire/resp.ts';
import { MemberRegistry } from './member-registry.ts';
import { PortTakenError, Servers } from './servers.ts';

const startTries = 5;

/**
 * Starts real servers on free ports in a temporary folder, and resolves when a failover would work.
 *
 * Sentinel reconnects at most once a second, so it notices a kill in the first second up to a second late. Wait briefly
 * before you measure failover times.
 *
 * @throws if no server is installed, or if one fails to start. The message has installation hints or the server's log.
 *
 * @example
 * ```ts
 * await using cluster = await startCluster({ replicas: 2, sentinels: 3 });
 * const old = await cluster.master();
 * await cluster.kill(old);
 * const master = await cluster.masterAfter(old);
 * ```
 */
export async function startCluster(options: ClusterOptions = {}): Promise<Cluster> {
  const resolved = resolveOptions(options);
  for (let tries = 1; ; tries++) {
    const servers = new Servers(resolved);
    try {
      return await startOn(resolved, servers);
    } catch (error) {
      await servers.close();
      if (!isPortTaken(error) || tries === startTries) throw error;
    }
  }
}

export async function startOn(
  options: ResolvedOptions,
  servers: Servers,
  sentinelPorts: readonly number[] = [],
): Promise<Cluster> {
  const groups = await Promise.all(options.names.map((name) => startGroup(name, options, servers)));
  const monitored = groups.map(({ name, master, replicas }) => ({
    name,
    master,
    replicas,
    quorum: options.quorum,
    epoch: 0,
  }));
  const sentinels = await Promise.all(
    Array.from({ length: options.sentinels }, (_, i) => servers.sentinel(monitored, sentinelPorts[i])),
  );
  await Promise.all(sentinels.map((sentinel) => servers.launch(sentinel)));
  const nodes = groups.flatMap(({ master, replicas }) => [master, ...replicas]);
  const cluster = new Cluster(options, servers, new MemberRegistry(nodes, sentinels));
  await cluster.ready();
  return cluster;
}

interface Group {
  readonly name: string;
  readonly master: ClusterNode;
  readonly replicas: readonly ClusterNode[];
}

async function startGroup(name: string, options: ResolvedOptions, servers: Servers): Promise<Group> {
  const master = await servers.node(name);
  await servers.launch(master);
  const replicas = await Promise.all(
    Array.from({ length: options.replicas }, () => servers.node(name, master)),
  );
  await Promise.all(replicas.map((replica) => servers.launch(replica)));
  // The replicas are connected before the sentinels start, so that the first INFO of a sentinel shows all of them.
  await Promise.all(replicas.map((replica) => replicates(replica, options.startTimeoutMs)));
  return { name, master, replicas };
}

export async function replicates(replica: ClusterNode, timeoutMs: number): Promise<void> {
  using client = await replica.client();
  const connected = async (): Promise<boolean> => {
    return toList(await client.command('ROLE'))[3] === 'connected';
  };
  await until(connected, { timeoutMs, intervalMs: 3, what: `${replica.address} to replicate` });
}

function isPortTaken(error: unknown): boolean {
  return error instanceof PortTakenError || (error as NodeJS.ErrnoException).code === 'EADDRINUSE';
}
