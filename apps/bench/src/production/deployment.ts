// The deployment of docs/production.md, behind proxies that add a round trip of 2 ms.

import { join } from 'node:path';
import {
  type Cluster,
  type ClusterOptions,
  selfSignedCertificate,
  startCluster,
} from '@switchmaster/testing';
import type { Access, Login } from '../clients/types.ts';

const nodePassword = 'admin-secret';
const sentinelPassword = 'sentinel-admin-secret';

/** The settings that a test compares with the page. */
export const productionSettings: ClusterOptions = {
  downAfterMs: 5000,
  failoverTimeoutMs: 30_000,
  nodePassword,
  sentinelPassword,
  nodeUsers: ['user app on >secret ~* &* +@all -@admin +role'],
  sentinelUsers: [
    'user app on >sentinel-secret resetchannels &+* &-* +ping +subscribe +info +sentinel|myid +sentinel|get-master-addr-by-name +sentinel|master +sentinel|replicas +sentinel|sentinels',
  ],
  nodeConfig: { save: '3600 1 300 100 60 10000', 'min-replicas-to-write': '1', 'min-replicas-max-lag': '10' },
};

const roundTripMs = 2;
const certificate = selfSignedCertificate();

function login(username: string, password: string): Login {
  return { username, password, tls: { ca: certificate.ca } };
}

export const application: Access = {
  node: login('app', 'secret'),
  sentinel: login('app', 'sentinel-secret'),
};

export const administrator: Access = {
  node: login('default', nodePassword),
  sentinel: login('default', sentinelPassword),
};

/** @param server The server's executable. Default: the one that tests use. */
export async function startProduction(server?: string): Promise<Cluster> {
  const cluster = await startCluster({ ...productionSettings, server, tls: certificate, proxied: true });
  for (const member of [...cluster.nodes, ...cluster.sentinelHandles])
    cluster.proxy(member).delayMs = roundTripMs / 2;
  return cluster;
}

/** The variables with which the CLI connects to the deployment. */
export function cliEnvironment(cluster: Cluster, { node, sentinel }: Access): NodeJS.ProcessEnv {
  const variables = Object.entries({ NODE: node, SENTINEL: sentinel }).flatMap(
    ([kind, { username, password }]): [string, string][] => [
      [`SWITCHMASTER_${kind}_USERNAME`, username],
      [`SWITCHMASTER_${kind}_PASSWORD`, password],
      [`SWITCHMASTER_${kind}_TLS`, '1'],
      [`SWITCHMASTER_${kind}_CA`, join(cluster.folder, 'ca.crt')],
    ],
  );
  return { ...process.env, ...Object.fromEntries(variables) };
}
