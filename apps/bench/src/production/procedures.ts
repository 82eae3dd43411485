import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { type Cluster, type ClusterNode, until } from '@switchmaster/testing';
import { administrator, cliEnvironment } from './deployment.ts';

/** The built CLI: compiling its sources for each switchover would stall the other deployments. */
const cli = fileURLToPath(new URL('../../../../packages/cli/dist/bin.mjs', import.meta.url));

/** The ways to start a planned failover. `via` is the index of the leader, where it can be chosen. */
const procedures = {
  failover: (cluster: Cluster, via: number): Promise<unknown> => cluster.failover(undefined, { via }),
  switchover: (cluster: Cluster): Promise<unknown> => switchover(cluster),
  coordinated: (cluster: Cluster, via: number): Promise<unknown> =>
    cluster.sentinelCommand(via, 'SENTINEL', 'FAILOVER', cluster.name, 'COORDINATED'),
};

export type Procedure = keyof typeof procedures;

export const procedureNames: readonly Procedure[] = Object.keys(procedures) as Procedure[];

/** Polling uses TLS connections, which would delay the promotion if they were opened during it. */
const quietMs = 2000;

/** Runs a planned failover at the sentinels' own pace. Resolves with the new master once `old` is a replica. */
export async function failOver(
  procedure: Procedure,
  cluster: Cluster,
  old: ClusterNode,
  number: number,
): Promise<ClusterNode> {
  await procedures[procedure](cluster, number % cluster.sentinels.length);
  await sleep(quietMs);
  const master = await cluster.masterAfter(old, { timeoutMs: 30_000 });
  await until(async () => (await old.role()) === 'replica', {
    timeoutMs: 60_000,
    intervalMs: 500,
    what: `the demotion of ${old.address}`,
  });
  return master;
}

function switchover(cluster: Cluster): Promise<void> {
  const sentinels = cluster.sentinelHandles.map(({ address }) => address).join(',');
  const args = [cli, 'switchover', '--yes', '--name', cluster.name, '--sentinel', sentinels];
  return new Promise((resolve, reject) => {
    execFile(
      process.execPath,
      args,
      { env: cliEnvironment(cluster, administrator) },
      (error, stdout, stderr) =>
        error ? reject(new Error(`The switchover failed:\n${stdout}${stderr}`.trimEnd())) : resolve(),
    );
  });
}
