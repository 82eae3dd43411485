import { addressKey, type NodeAddress, sameAddress } from '@switchmaster/core';
import { type Deployment, type Member, openMember } from '../deployment.ts';
import { toAddress } from '../replies.ts';
import { queryNode } from './query-node.ts';
import { querySentinel } from './query-sentinel.ts';
import {
  isQueryable,
  type NodeSnapshot,
  type SentinelSnapshot,
  type Snapshot,
  viewsOfSentinel,
} from './snapshot.ts';
import { toConnectionFailure } from './connection-failure.ts';
import { queryUsers } from './users.ts';

/**
 * Asks all servers at once, and records which do not answer.
 *
 * @param extraNodes Nodes that belong to it, and that the sentinels may have forgotten.
 */
export async function collectSnapshot(
  deployment: Deployment,
  signal: AbortSignal,
  extraNodes: readonly NodeAddress[] = [],
): Promise<Snapshot> {
  const { name } = deployment;
  const [sentinels, nodes] = await Promise.all([
    Promise.all(deployment.sentinels.map((member) => querySentinel(member, name))),
    queryNodes(deployment.nodes),
  ]);
  const others = await queryUnmonitored(nodes, extraNodes, deployment, signal);
  const snapshot: Snapshot = { name, at: Date.now(), sentinels, nodes, unmonitored: others };
  return {
    ...snapshot,
    sentinels: await Promise.all(sentinels.map((one) => withAnnounced(one, snapshot, deployment, signal))),
  };
}

/** In two rounds: any node may be the next master, and has to know the users that are connected to another one. */
async function queryNodes(members: readonly Member[]): Promise<NodeSnapshot[]> {
  const nodes = await Promise.all(members.map((member) => queryNode(member)));
  const names = [...new Set(nodes.flatMap(({ clientUsers }) => clientUsers))];
  const users = await Promise.all(members.map((member) => queryUsers(member, names)));
  return nodes.map((node, i) => ({ ...node, users: users[i] ?? node.users }));
}

const maxUnmonitored = 32;

/** The masters and replicas of the nodes that no sentinel names. A chain of replicas has a second round. */
async function queryUnmonitored(
  nodes: readonly NodeSnapshot[],
  extraNodes: readonly NodeAddress[],
  { servers }: Deployment,
  signal: AbortSignal,
): Promise<NodeSnapshot[]> {
  const known = new Set(nodes.map(({ address }) => addressKey(address)));
  const others: NodeSnapshot[] = [];
  let next = [...extraNodes, ...nodes.flatMap(replicationPeers)];
  for (let round = 0; round < 2; round++) {
    const strangers = new Map(next.map((address) => [addressKey(address), address]));
    const asked = [...strangers].filter(([key]) => !known.has(key)).slice(0, maxUnmonitored);
    for (const [key] of asked) known.add(key);
    const found = await Promise.all(
      asked.map(async ([, address]) => {
        const member = await openMember(servers, 'node', address, signal);
        using _ = member.connection;
        return await queryNode(member);
      }),
    );
    // Nodes may name each other by addresses that lead nowhere from here.
    others.push(...found.filter(isQueryable));
    next = found.flatMap(replicationPeers);
  }
  return others;
}

function replicationPeers({ replicates, replicas }: NodeSnapshot): NodeAddress[] {
  const rows = replicas.flatMap((row) => toAddress(row.get('ip'), row.get('port')) ?? []);
  return replicates ? [replicates, ...rows] : rows;
}

/** A sentinel that was given under one address may be announced under another, which clients will dial. */
async function withAnnounced(
  sentinel: SentinelSnapshot,
  snapshot: Snapshot,
  { servers }: Deployment,
  signal: AbortSignal,
): Promise<SentinelSnapshot> {
  const [view] = viewsOfSentinel(snapshot, sentinel);
  const announced = toAddress(view?.get('ip'), view?.get('port'));
  if (!announced || sameAddress(announced, sentinel.address)) return { ...sentinel, announced };
  try {
    using _ = await servers.connect('sentinel', announced, { signal });
    return { ...sentinel, announced };
  } catch (error) {
    return { ...sentinel, announced, announcedFailure: toConnectionFailure(error) };
  }
}
