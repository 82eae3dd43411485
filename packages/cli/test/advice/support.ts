import { join } from 'node:path';
import type { Cluster, ClusterNode } from '@switchmaster/testing';
import { longTimeoutFlag } from '../doctor-support.ts';
import { cli, type CliResult, flagsOf } from '../switchover-support.ts';

/** The nodes of a new cluster: the master, then the replicas. */
export type Nodes = [ClusterNode, ClusterNode, ClusterNode];

/** Options for a cluster whose sentinels start no failover during a test. */
export const slowSentinels = { replicas: 2, downAfterMs: 60_000 } as const;

export function runOn(cluster: Cluster, ...argv: readonly string[]): Promise<CliResult> {
  return cli([...argv, ...flagsOf(cluster), longTimeoutFlag]);
}

/** The output without its line breaks and indentation. */
export function unwrapped({ stdout }: Pick<CliResult, 'stdout'>): string {
  return stdout.replaceAll(/\s+/g, ' ');
}

/** The path of the node's RDB file. */
export async function snapshotFile(node: ClusterNode): Promise<string> {
  const setting = async (name: string): Promise<string> =>
    ((await node.command('CONFIG', 'GET', name)) as string[])[1] ?? '';
  return join(await setting('dir'), await setting('dbfilename'));
}
