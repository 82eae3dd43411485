import type { ClusterNode } from './member.ts';
import type { PollingClient } from './polling-client.ts';
import { toList, toText } from '../wire/resp.ts';
import type { MemberRegistry } from './member-registry.ts';
import { checkStable, checkDemoted, masterAddress } from './sentinel-view.ts';

/**
 * The node that most of the running sentinels name, if it says itself that it is the master.
 *
 * @throws while there is none, or it is `except`
 */
export async function agreedMaster(
  poller: PollingClient,
  roster: MemberRegistry,
  name: string,
  except?: string,
): Promise<ClusterNode> {
  const running = roster.sentinels.filter((sentinel) => sentinel.state === 'running');
  const replies = await Promise.allSettled(running.map((sentinel) => masterAddress(poller, sentinel, name)));
  const reported = replies.flatMap((reply) =>
    reply.status === 'fulfilled' && reply.value ? [reply.value] : [],
  );
  const address = reported.find(
    (one) => reported.filter((other) => other === one).length > running.length / 2,
  );
  if (address === undefined) throw new Error(`the sentinels say [${reported.join(', ')}]`);
  // The old master is not asked for its role: a frozen one would not answer.
  if (address === except) throw new Error(`the sentinels still say ${address}`);
  const node = roster.node(address);
  const role = toText(toList(await poller.command(node, 'ROLE'))[0]);
  if (role !== 'master') throw new Error(`the sentinels say ${address}, which says that it is a ${role}`);
  return node;
}

/**
 * The master that all sentinels in reach name, none of which has a failover in progress.
 *
 * @throws while there is none
 */
async function stableMaster(
  poller: PollingClient,
  roster: MemberRegistry,
  name: string,
): Promise<ClusterNode> {
  const master = await agreedMaster(poller, roster, name);
  for (const sentinel of roster.reachableSentinels())
    await checkStable(poller, sentinel, name, master.address);
  return master;
}

/**
 * The agreed master, once all other nodes replicate it and the sentinels know them as replicas.
 *
 * @throws while there is none
 */
export async function settledMaster(
  poller: PollingClient,
  roster: MemberRegistry,
  name: string,
): Promise<ClusterNode> {
  const master = await stableMaster(poller, roster, name);
  for (const sentinel of roster.reachableSentinels()) await checkDemoted(poller, sentinel, name);
  for (const node of roster.nodesOf(name)) {
    if (node !== master && roster.isReachable(node)) await checkReplicates(poller, node, master);
  }
  return master;
}

/** Has every other node that says `master` replicate the master, as a sentinel does some ten seconds after a failover. */
export async function demoteOldMasters(
  poller: PollingClient,
  roster: MemberRegistry,
  name: string,
): Promise<void> {
  const others = roster.nodesOf(name).filter((node) => roster.isReachable(node));
  const roles = await Promise.all(
    others.map(async (node) => toText(toList(await poller.command(node, 'ROLE'))[0])),
  );
  // The sentinels are asked after the roles: a node that says `master` too early belongs to a failover that goes on.
  const master = await stableMaster(poller, roster, name);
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
    throw new Error(`${node.address} says that it is ${role}`);
  }
}
