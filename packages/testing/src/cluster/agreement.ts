import type { ClusterNode } from './member.ts';
import type { PollingClient } from './polling-client.ts';
import { toList, toText } from '../wire/resp.ts';
import type { MemberRegistry } from './member-registry.ts';
import { checkStable, checkDemoted, masterAddress } from './sentinel-view.ts';

/**
 * The node that a majority of the running sentinels report as the master, if its `ROLE` confirms it.
 *
 * @throws if there is no such node, or if it is `except`
 */
export async function agreedMaster(
  poller: PollingClient,
  registry: MemberRegistry,
  name: string,
  except?: string,
): Promise<ClusterNode> {
  const running = registry.sentinels.filter((sentinel) => sentinel.state === 'running');
  const replies = await Promise.allSettled(running.map((sentinel) => masterAddress(poller, sentinel, name)));
  const reported = replies.flatMap((reply) =>
    reply.status === 'fulfilled' && reply.value ? [reply.value] : [],
  );
  const address = reported.find(
    (one) => reported.filter((other) => other === one).length > running.length / 2,
  );
  if (address === undefined)
    throw new Error(`the sentinels do not agree on a running master; they report [${reported.join(', ')}]`);
  // Do not query the old master's role, because it may be frozen.
  if (address === except) throw new Error(`the sentinels still report the old master ${address}`);
  const node = registry.node(address);
  const role = toText(toList(await poller.command(node, 'ROLE'))[0]);
  if (role !== 'master') throw new Error(`the sentinels report ${address}, but its role is ${role}`);
  return node;
}

/**
 * The master that all reachable sentinels report, while none of them has a failover in progress.
 *
 * @throws if there is none yet
 */
async function stableMaster(
  poller: PollingClient,
  registry: MemberRegistry,
  name: string,
): Promise<ClusterNode> {
  const master = await agreedMaster(poller, registry, name);
  for (const sentinel of registry.reachableSentinels())
    await checkStable(poller, sentinel, name, master.address);
  return master;
}

/**
 * The agreed master, once all other nodes replicate it and the sentinels know them as replicas.
 *
 * @throws if there is none yet
 */
export async function settledMaster(
  poller: PollingClient,
  registry: MemberRegistry,
  name: string,
): Promise<ClusterNode> {
  const master = await stableMaster(poller, registry, name);
  for (const sentinel of registry.reachableSentinels()) await checkDemoted(poller, sentinel, name);
  for (const node of registry.nodesOf(name)) {
    if (node !== master && registry.isReachable(node)) await checkReplicates(poller, node, master);
  }
  return master;
}

/** Turns every other master into a replica now. Sentinel would do so about ten seconds after a failover. */
export async function demoteOldMasters(
  poller: PollingClient,
  registry: MemberRegistry,
  name: string,
): Promise<void> {
  const others = registry.nodesOf(name).filter((node) => registry.isReachable(node));
  const roles = await Promise.all(
    others.map(async (node) => toText(toList(await poller.command(node, 'ROLE'))[0])),
  );
  // Query the sentinels after the roles, so that a node promoted by a running failover is not demoted.
  const master = await stableMaster(poller, registry, name);
  const old = others.filter((node, i) => node !== master && roles[i] === 'master');
  for (const node of old) {
    await poller.command(node, 'MULTI');
    await poller.command(node, 'REPLICAOF', master.host, master.port);
    await poller.command(node, 'CONFIG', 'REWRITE');
    for (const type of ['normal', 'pubsub']) await poller.command(node, 'CLIENT', 'KILL', 'TYPE', type);
    await poller.command(node, 'EXEC');
  }
}

async function checkReplicates(poller: PollingClient, node: ClusterNode, master: ClusterNode): Promise<void> {
  const role = toList(await poller.command(node, 'ROLE'))
    .slice(0, 4)
    .map(toText)
    .join(' ');
  if (role !== `slave ${master.host} ${master.port} connected`) {
    throw new Error(
      `${node.address} is not yet a connected replica of ${master.address}; ROLE returns '${role}'`,
    );
  }
}
