import type { NodeRole } from '../../src/topology/replies/node-role.ts';
import type { Report } from '../../src/topology/replies/sentinel-messages.ts';
import { nodePort } from './redis-node.ts';
import { sentinelPort } from './sentinel.ts';

/* Another deployment with the same master name and a higher config epoch. Stale names and reused addresses lead to it. */

export const foreignId = 'foreign';
export const foreignMaster = 'X';

export const foreignRole: NodeRole = {
  kind: 'master',
  offset: 0,
  instance: { runId: foreignId, peer: foreignId, startedBy: -60_000 },
};

export const foreignReport: Report = {
  master: { host: foreignMaster, port: nodePort },
  configEpoch: 99,
  leading: false,
  failover: undefined,
  replicas: [],
  undemoted: [],
  peers: ['x1', 'x2'].map((id) => ({ id, address: { host: id, port: sentinelPort } })),
  tickMs: undefined,
};
