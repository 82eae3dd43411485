import { formatAddress, type NodeAddress, type TopologySnapshot } from '@switchmaster/core';
import type { SentinelView, Topology } from '../page/messages.ts';
import { type Role, unknownRole } from './roles.ts';
import type { ServerState } from './test-cluster.ts';

/** The inputs of the topology diagram. */
export interface TopologyInputs {
  readonly resolver: TopologySnapshot;
  readonly nodes: readonly ServerState[];
  readonly sentinels: readonly ServerState[];
  readonly roles: ReadonlyMap<string, Role>;
  readonly settled: boolean;
}

/** Combines the resolver's topology with the state of the server processes. */
export function viewOf(
  { resolver, nodes, sentinels, roles, settled }: TopologyInputs,
  at: number,
): Omit<Topology, 'obstacles'> {
  const { name, phase, configEpoch, minority } = resolver;
  return {
    at,
    name,
    phase,
    master: formatOrNull(resolver.master),
    candidate: formatOrNull(resolver.candidate),
    configEpoch,
    minority,
    settled,
    nodes: nodes.map((node) => ({
      ...node,
      ...(node.state === 'running' ? (roles.get(node.address) ?? unknownRole) : unknownRole),
    })),
    sentinels: sentinels.map((sentinel) => sentinelView(sentinel, resolver)),
  };
}

function sentinelView(sentinel: ServerState, { sentinels }: TopologySnapshot): SentinelView {
  const seen = sentinels.find((known) => formatAddress(known) === sentinel.address);
  return {
    ...sentinel,
    link: seen?.state ?? 'lost',
    master: formatOrNull(seen?.master),
    configEpoch: seen?.configEpoch ?? null,
  };
}

function formatOrNull(address: NodeAddress | undefined): string | null {
  return address ? formatAddress(address) : null;
}

/** Whether two topologies differ only in their timestamp. */
export function isSameView(a: Topology, b: Topology): boolean {
  return JSON.stringify({ ...a, at: 0 }) === JSON.stringify({ ...b, at: 0 });
}
