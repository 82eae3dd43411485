// Three hosts, each with a node and a sentinel, that start from the caller's configuration files instead of the kit's
// defaults. This is not public: the repository tests its documented deployment with it.
//
// The resolver takes all of 127.x.x.x for one machine. So each host has a name such as `127.77.1`, which the system
// resolves to 127.77.0.1.

import { randomBytes } from 'node:crypto';
import { selfSignedCertificate } from '../certificate.ts';
import { Reservations } from '../process/ports.ts';
import { type ClusterOptions, resolveOptions } from './cluster-options.ts';
import { Cluster } from './cluster.ts';
import { MemberRegistry } from './member-registry.ts';
import type { MemberAddresses } from './network.ts';
import { Servers } from './servers.ts';
import { replicates } from './start-cluster.ts';

/** The name that clients verify. Unlike the sentinels, Node.js cannot verify the hosts' names, which are non-canonical IP addresses. */
export const servername = 'redis.test';

export interface Host {
  readonly name: string;
  readonly ip: string;
}

/** What the configuration files of one host depend on. */
export interface Placement {
  readonly host: Host;
  /** The host of the initial master. */
  readonly master: Host;
  readonly nodePort: number;
  readonly sentinelPort: number;
  /** Contains `tls.key`, `tls.crt` and `ca.crt`. */
  readonly folder: string;
}

export type ConfigFiles = Readonly<Record<'node' | 'sentinel', string>>;

/** The node and the sentinel with the same index share a host. The passwords must be those of the files. */
export async function startHosts(
  options: Pick<ClusterOptions, 'server' | 'nodePassword' | 'sentinelPassword'>,
  configure: (placement: Placement) => ConfigFiles,
): Promise<Cluster> {
  const reservations = new Reservations();
  const network = reservations.network();
  const master = hostIn(network, 1);
  const hosts = [master, hostIn(network, 2), hostIn(network, 3)];
  const ips = hosts.map(({ ip }) => ip);
  const tls = selfSignedCertificate({ hosts: [servername, ...hosts.map(({ name }) => name), ...ips] });
  const resolved = resolveOptions({ ...options, tls, addressing: 'hosts', startTimeoutMs: 120_000 });
  const servers = new Servers(resolved, reservations);
  try {
    const ports = {
      nodePort: await reservations.port(...ips),
      sentinelPort: await reservations.port(...ips),
    };
    const filesOf = (host: Host): ConfigFiles =>
      configure({ ...ports, host, master, folder: servers.folder });
    const nodes = hosts.map((host) =>
      servers.configuredNode('mymaster', addressesOf(host, ports.nodePort), filesOf(host).node),
    );
    const sentinels = hosts.map((host) => {
      const id = randomBytes(20).toString('hex');
      const config = `${filesOf(host).sentinel}sentinel myid ${id}\n`;
      return servers.configuredSentinel(id, addressesOf(host, ports.sentinelPort), config);
    });
    for (const node of nodes) await servers.startAndPing(node);
    // A sentinel that starts before the replicas discovers them only ten seconds later.
    for (const replica of nodes.slice(1)) await replicates(replica, resolved.startTimeoutMs);
    for (const sentinel of sentinels) await servers.startAndPing(sentinel);
    const cluster = new Cluster(resolved, servers, new MemberRegistry(nodes, sentinels));
    await cluster.ready();
    return cluster;
  } catch (error) {
    await servers.close();
    throw error;
  }
}

function hostIn(network: string, number: number): Host {
  const [, second, third] = network.split('.');
  return { name: `127.${second}.${Number(third) * 256 + number}`, ip: `${network}${number}` };
}

function addressesOf({ name, ip }: Host, port: number): MemberAddresses {
  return { announce: { host: name, port }, listen: { host: ip, port }, source: undefined };
}
