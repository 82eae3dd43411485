import type { Cluster } from '../cluster/cluster.ts';
import { until } from '../eventually.ts';
import { toList } from '../wire/resp.ts';

/**
 * Waits until every replica receives its master's writes. After a diskless sync, a replica can be connected for a second
 * before it does. A failover in that second loses writes, whatever the client does.
 */
export async function waitForReplicationStream(cluster: Cluster): Promise<void> {
  const master = await cluster.master();
  // `PUBLISH` is replicated, and leaves no key behind.
  await master.command('PUBLISH', 'switchmaster:conformance', '');
  const offset = Number(toList(await master.command('ROLE'))[1]);
  for (const replica of cluster.nodes.filter((node) => node !== master && node.name === master.name)) {
    await until(async () => Number(toList(await replica.command('ROLE'))[4]) >= offset, {
      timeoutMs: 20_000,
      what: `${replica.address} to receive writes`,
    });
  }
}
