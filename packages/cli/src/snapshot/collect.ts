import type { NodeAddress } from '@switchmaster/core';
import { addressKey, sameAddress } from '@switchmaster/core/internal';
import type { Deployment } from '../servers/deployment.ts';
import { type Member, openMember } from '../servers/member.ts';
import { toAddress } from '../servers/replies.ts';
import { type ClientList, type ClientListReader, readClientList } from './client-list.ts';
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
import { withoutRefutedTlsHints } from './tls-hint.ts';
import { queryUsers } from './users.ts';

interface CollectOptions {
  /** Nodes of this deployment that the sentinels may no longer list. */
  readonly extraNodes?: readonly NodeAddress[];
  readonly clientListReader?: ClientListReader;
}

type ReadClients = (member: Member) => Promise<ClientList>;

/** Queries all servers concurrently, and records which ones fail. */
export async function collectSnapshot(
  deployment: Deployment,
  signal: AbortSignal,
  { extraNodes = [], clientListReader = readClientList }: CollectOptions = {},
): Promise<Snapshot> {
  const { name, servers } = deployment;
  const readClients: ReadClients = (member) => clientListReader(servers, member, signal);
  const [sentinels, nodes] = await Promise.all([
    Promise.all(deployment.sentinels.map((member) => querySentinel(member, name, readClients))),
    queryNodes(deployment.nodes, readClients),
  ]);
  const unmonitored = await queryUnmonitored(nodes, extraNodes, deployment, readClients, signal);
  const snapshot: Snapshot = { name, at: Date.now(), sentinels, nodes, unmonitored };
  return withoutRefutedTlsHints({
    ...snapshot,
    sentinels: await Promise.all(sentinels.map((one) => withAnnounced(one, snapshot, deployment, signal))),
  });
}

/**
 * Queries the nodes in two rounds. The first collects the ACL users that are connected to any node. The second reads
 * the ACL entries of those users from every node.
 */
async function queryNodes(members: readonly Member[], readClients: ReadClients): Promise<NodeSnapshot[]> {
  const nodes = await Promise.all(members.map((member) => queryNode(member, readClients)));
  const names = [...new Set(nodes.flatMap(({ clientUsers }) => clientUsers))];
  const users = await Promise.all(members.map((member) => queryUsers(member, names)));
  return nodes.map((node, i) => ({ ...node, users: users[i] ?? node.users }));
}

const maxUnmonitored = 32;

/** Follows replication links to nodes that no sentinel reports. The second round finds chained replicas. */
async function queryUnmonitored(
  nodes: readonly NodeSnapshot[],
  extraNodes: readonly NodeAddress[],
  { servers }: Deployment,
  readClients: ReadClients,
  signal: AbortSignal,
): Promise<NodeSnapshot[]> {
  const known = new Set(nodes.map(({ address }) => addressKey(address)));
  const unmonitored: NodeSnapshot[] = [];
  let next = [...extraNodes, ...nodes.flatMap(replicationPeers)];
  for (let round = 0; round < 2; round++) {
    const candidates = new Map(next.map((address) => [addressKey(address), address]));
    const unknown = [...candidates].filter(([key]) => !known.has(key)).slice(0, maxUnmonitored);
    for (const [key] of unknown) known.add(key);
    const found = await Promise.all(
      unknown.map(async ([, address]) => {
        const member = await openMember(servers, 'node', address, signal);
        using _ = member.connection;
        return await queryNode(member, readClients);
      }),
    );
    // Nodes may refer to each other by addresses that are unreachable from here.
    unmonitored.push(...found.filter(isQueryable));
    next = found.flatMap(replicationPeers);
  }
  return unmonitored;
}

function replicationPeers({ replicates, replicas }: NodeSnapshot): NodeAddress[] {
  const upstream = toAddress(replicates?.host, `${replicates?.port}`);
  return [upstream, ...replicas.map((row) => toAddress(row.get('ip'), row.get('port')))].flatMap(
    (one) => one ?? [],
  );
}

/**
 * Adds the address that a sentinel announces, and checks that it is reachable. It may differ from the configured
 * address, and clients connect to the announced one.
 */
async function withAnnounced(
  sentinel: SentinelSnapshot,
  snapshot: Snapshot,
  { servers, sentinels }: Deployment,
  signal: AbortSignal,
): Promise<SentinelSnapshot> {
  const [peerRow] = viewsOfSentinel(snapshot, sentinel);
  const announced = toAddress(peerRow?.get('ip'), peerRow?.get('port'));
  if (!announced || sameAddress(announced, sentinel.address) || !isQueryable(sentinel))
    return { ...sentinel, announced };
  const { directAddress, announcedError } =
    sentinels.find(({ address }) => sameAddress(address, sentinel.address)) ?? {};
  if (directAddress) return { ...sentinel, announced };
  if (announcedError)
    return { ...sentinel, announced, announcedFailure: toConnectionFailure(announcedError) };
  try {
    using _ = await servers.connect('sentinel', announced, { signal });
    return { ...sentinel, announced };
  } catch (error) {
    return { ...sentinel, announced, announcedFailure: toConnectionFailure(error) };
  }
}
