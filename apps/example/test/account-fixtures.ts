import type { FaultName, FaultReport, LaneState, NodeView, Topology, Totals } from '../src/page/messages.ts';

export const none: Totals = { acknowledged: 0, failed: 0, hung: 0, lost: 0, unverified: 0, longestGapMs: 0 };

/** An enabled switchmaster lane whose writes are all verified. */
export function laneState(overrides: Partial<LaneState> = {}, sinceFault: Partial<Totals> = {}): LaneState {
  return {
    name: 'ioredis',
    title: `${overrides.name ?? 'ioredis'} with switchmaster`,
    description: '',
    ours: true,
    kind: 'writes',
    enabled: true,
    runningSince: overrides.enabled === false ? null : 0,
    startFailure: null,
    ratePerSecond: 100,
    maxPending: 1000,
    totals: none,
    sinceFault: { ...none, ...sinceFault },
    unverifiedSince: null,
    lastVerifiedAt: null,
    ...overrides,
  };
}

/** A settled cluster of the nodes a, b and c and the sentinels s1 to s3, of which `dead` were killed. */
export function topologyOf(master: string, ...dead: readonly string[]): Topology {
  const server = (address: string): Pick<NodeView, 'address' | 'state' | 'isolated'> => ({
    address,
    state: dead.includes(address) ? 'dead' : 'running',
    isolated: false,
  });
  return {
    at: 0,
    name: 'mymaster',
    phase: 'following',
    master,
    candidate: null,
    configEpoch: 1,
    minority: false,
    settled: true,
    obstacles: {},
    nodes: ['a', 'b', 'c'].map((address) => ({
      ...server(address),
      role: address === master ? 'master' : 'replica',
      replicates: address === master ? null : master,
      linkUp: address !== master,
    })),
    sentinels: ['s1', 's2', 's3'].map((address) => ({
      ...server(address),
      link: 'connected',
      master,
      configEpoch: 1,
    })),
  };
}

export function faultReport(fault: FaultName, state: FaultReport['state'], at = 100): FaultReport {
  return { type: 'fault', id: 1, at, fault, targets: ['a'], state };
}
