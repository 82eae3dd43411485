import type { FaultName, NodeView, SentinelView, Topology } from '../page/messages.ts';

type Server = NodeView | SentinelView;

/** The servers that a fault would affect, or why it is not possible right now. */
export type Plan =
  | { readonly targets: readonly string[]; readonly obstacle?: never }
  | { readonly obstacle: string };

/** The part of the topology that a plan needs. */
type ClusterState = Pick<Topology, 'master' | 'nodes' | 'sentinels'>;

export function planFault(fault: FaultName, topology: ClusterState): Plan {
  const { master, nodes, sentinels } = topology;
  switch (fault) {
    case 'failover':
    case 'kill':
    case 'freeze':
    case 'isolate':
      return whyNotReplaceable(topology, fault) ?? { targets: [master ?? ''] };
    case 'stop-sentinel': {
      const healthy = sentinels.filter(isHealthy);
      const lastSentinel = 'The last sentinel cannot be stopped, because clients need it to find the master.';
      return healthy.length > 1 ? targetsOr(healthy.slice(-1), '') : { obstacle: lastSentinel };
    }
    case 'thaw':
      return targetsOr(nodes.filter(hasState('frozen')), 'Nothing is frozen.');
    case 'restart': {
      const replaced = nodes.filter(hasState('dead')).filter(({ address }) => address !== master);
      const isMasterDead = nodes.some((node) => node.address === master && node.state === 'dead');
      const tooEarly = `${master} is still the master and would restart empty, so start any stopped sentinels and let them promote a replica first.`;
      return targetsOr(replaced, isMasterDead ? tooEarly : 'No node was killed.');
    }
    case 'heal':
      return targetsOr(
        [...nodes, ...sentinels].filter(({ isolated }) => isolated),
        'Nothing is isolated.',
      );
    case 'start-sentinel':
      return targetsOr(sentinels.filter(hasState('dead')), 'No sentinel was stopped.');
  }
}

/** The master may only be taken down if the sentinels can replace it. */
function whyNotReplaceable({ master, nodes, sentinels }: ClusterState, fault: FaultName): Plan | undefined {
  const node = nodes.find(({ address }) => address === master);
  if (!node) return { obstacle: 'There is currently no master.' };
  if (!isHealthy(node)) return { obstacle: `${master} is down or isolated.` };
  if (fault !== 'failover' && !hasMajority(sentinels))
    return {
      obstacle: 'A failover needs a majority of the sentinels, so start the stopped ones first.',
    };
  const hasSyncedReplica = nodes.some(
    (replica) =>
      isHealthy(replica) && replica.role === 'replica' && replica.replicates === master && replica.linkUp,
  );
  if (hasSyncedReplica) return undefined;
  return { obstacle: 'No replica is in sync, so wait a moment or repair the other nodes.' };
}

function targetsOr(servers: readonly Server[], obstacle: string): Plan {
  return servers.length > 0 ? { targets: servers.map(({ address }) => address) } : { obstacle };
}

export function hasMajority(sentinels: readonly SentinelView[]): boolean {
  return sentinels.filter(isHealthy).length > sentinels.length / 2;
}

export function isHealthy({ state, isolated }: Server): boolean {
  return state === 'running' && !isolated;
}

function hasState(expected: Server['state']): (server: Server) => boolean {
  return ({ state }) => state === expected;
}
