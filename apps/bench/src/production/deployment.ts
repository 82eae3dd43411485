// The servers of docs/production.md, started from the page's own text. Only addresses, ports and paths are replaced.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Cluster, type ClusterNode, until } from '@switchmaster/testing';
import {
  type ConfigFiles,
  type Placement,
  servername,
  startHosts,
} from '../../../../packages/testing/src/cluster/start-hosts.ts';
import type { Access, Login } from '../clients/types.ts';

const page = readFileSync(new URL('../../../../docs/production.md', import.meta.url), 'utf8');
const [common = '', replica = '', sentinel = ''] = [...page.matchAll(/^```(\w*)\n([^]*?)^```$/gm)].flatMap(
  ([, language, text]) => (language ? [] : [text]),
);

/** The files of the host `s2`, as the page has them. */
export const documented: ConfigFiles = { node: common + replica, sentinel: common + sentinel };

export const downAfterMs: number = Number(/down-after-milliseconds \S+ (\d+)/.exec(sentinel)?.[1]);

/** Allows for a split vote, which the sentinels repeat after a minute. */
export const serverWait = { timeoutMs: 150_000, intervalMs: 250 } as const;

type User = 'app' | 'default';

/** @param server The server's executable. Default: the one that tests use. */
export function startProduction(server?: string): Promise<Cluster> {
  const nodePassword = passwordOf('node', 'default');
  return startHosts({ server, nodePassword, sentinelPassword: passwordOf('sentinel', 'default') }, configure);
}

function configure({ host, master, nodePort, sentinelPort, folder }: Placement): ConfigFiles {
  const localize = (text: string): string =>
    text
      .replaceAll(/\b2?6379\b/g, (port) => String(port === '6379' ? nodePort : sentinelPort))
      .replace(/^bind .*/m, `bind ${host.ip}`)
      .replace(/^dir .*/m, 'dir .')
      .replaceAll(/\bs1\b/g, master.name)
      .replaceAll(/\bs2\b/g, host.name)
      .replaceAll('/tls/redis.', '/tls/tls.')
      .replaceAll('/etc/redis/tls', folder);
  const node = host === master ? documented.node.replace(/^replicaof .*\n/m, '') : documented.node;
  return { node: localize(node), sentinel: localize(documented.sentinel) };
}

function passwordOf(kind: keyof ConfigFiles, user: User): string {
  return (user === 'app' ? /^user app on >(\S+)/m : /^requirepass (\S+)/m).exec(documented[kind])?.[1] ?? '';
}

export function accessOf(cluster: Cluster, username: User): Access {
  const tls = { ca: readFileSync(join(cluster.folder, 'ca.crt'), 'utf8'), servername };
  const login = (kind: keyof Access): Login => ({ username, password: passwordOf(kind, username), tls });
  return { node: login('node'), sentinel: login('sentinel') };
}

/** The variables with which the CLI connects to the deployment. */
export function cliEnvironment(cluster: Cluster, user: User): NodeJS.ProcessEnv {
  const variables = (['node', 'sentinel'] as const).flatMap((kind): [string, string][] => {
    const prefix = `SWITCHMASTER_${kind.toUpperCase()}`;
    return [
      [`${prefix}_USERNAME`, user],
      [`${prefix}_PASSWORD`, passwordOf(kind, user)],
      [`${prefix}_TLS`, '1'],
      [`${prefix}_CA`, join(cluster.folder, 'ca.crt')],
      [`${prefix}_SERVERNAME`, servername],
    ];
  });
  return { ...process.env, ...Object.fromEntries(variables) };
}

/** Also rewrites the files, so that a restarted node keeps the setting. */
export async function setMinReplicas({ nodes }: Cluster, count: number): Promise<void> {
  for (const node of nodes) {
    await node.command('CONFIG', 'SET', 'min-replicas-to-write', count);
    await node.command('CONFIG', 'REWRITE');
  }
}

/** Writes keys with distinct values of 40 bytes. */
export async function populate(cluster: Cluster, keys: number): Promise<void> {
  const script = "for i = ARGV[1], ARGV[2] do redis.call('SET', 'data:' .. i, redis.sha1hex(i)) end";
  const batch = 10_000;
  using master = await (await settle(cluster)).client(serverWait);
  for (let first = 1; first <= keys; first += batch) {
    await master.command('EVAL', script, 0, first, Math.min(keys, first + batch - 1));
    await master.command('WAIT', 2, 0);
  }
}

/** Resolves with the master once both replicas receive its writes, and no node is writing a snapshot. */
export async function settle(cluster: Cluster): Promise<ClusterNode> {
  const master = await cluster.settled(undefined, serverWait);
  using connection = await master.client(serverWait);
  // After a diskless sync, a connected replica receives nothing for up to a second.
  await connection.command('PUBLISH', 'settled', '');
  await connection.command('WAIT', 2, 0);
  for (const node of cluster.nodes) {
    using client = await node.client();
    const isIdle = async (): Promise<boolean> =>
      !/_(in_progress|scheduled):1/.test((await client.command('INFO', 'persistence')) as string);
    await until(isIdle, { ...serverWait, what: `${node.address} to finish its snapshot` });
  }
  return master;
}
