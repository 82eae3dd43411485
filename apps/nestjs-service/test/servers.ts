import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  selfSignedCertificate,
  startCluster,
  type Cluster,
  type ClusterOptions,
} from '@switchmaster/testing';
import { onTestFinished, vi } from 'vitest';

// The users of switchmaster's production guide.
const nodeUser = 'user app on >secret ~* &* +@all -@admin +role';
const sentinelUser =
  'user app on >sentinel-secret resetchannels &+* &-* +ping +subscribe +info +sentinel|myid +sentinel|get-master-addr-by-name +sentinel|master +sentinel|replicas +sentinel|sentinels';

/** Starts a master, two replicas and three sentinels with TLS and passwords, and sets the service's variables. */
export async function startServers(options: ClusterOptions = {}): Promise<Cluster> {
  const tls = selfSignedCertificate();
  const cluster = await startCluster({
    tls,
    nodePassword: 'admin-secret',
    sentinelPassword: 'sentinel-admin-secret',
    nodeUsers: [nodeUser],
    sentinelUsers: [sentinelUser],
    ...options,
  });
  onTestFinished(() => cluster.stop());

  const folder = await mkdtemp(join(tmpdir(), 'nestjs-service-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const ca = join(folder, 'ca.crt');
  await writeFile(ca, tls.ca);

  setVariables({
    REDIS_SENTINELS: cluster.sentinels.map(({ host, port }) => `${host}:${port}`).join(),
    REDIS_SENTINEL_NAME: cluster.name,
    REDIS_USERNAME: 'app',
    REDIS_PASSWORD: 'secret',
    REDIS_SENTINEL_USERNAME: 'app',
    REDIS_SENTINEL_PASSWORD: 'sentinel-secret',
    REDIS_TLS: '1',
    SWITCHMASTER_NODE_CA: ca,
    SWITCHMASTER_SENTINEL_CA: ca,
  });
  return cluster;
}

/** Sets environment variables until the test ends. */
export function setVariables(variables: Record<string, string>): void {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
}
