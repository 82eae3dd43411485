import type { Directives } from './config-file.ts';
import type { Addressing } from './network.ts';
import { serverBinary } from '../process/server-binary.ts';

/** The TLS certificate for every server of a cluster, in PEM format. */
export interface ClusterTls {
  /** The private key. */
  readonly key: string;
  /** The certificate. */
  readonly cert: string;
  /** The CA certificate. For a self-signed certificate, the certificate itself. */
  readonly ca: string;
}

/** Options of {@link startCluster}. All are optional. */
export interface ClusterOptions {
  /** How many replicas each master has. Default: 2. */
  readonly replicas?: number | undefined;
  /** How many sentinels to start. Default: 3. */
  readonly sentinels?: number | undefined;
  /** How many sentinels must agree that the master is down. Default: a majority of `sentinels`. */
  readonly quorum?: number | undefined;
  /** Sentinel's `down-after-milliseconds`. Default: 1000. */
  readonly downAfterMs?: number | undefined;
  /**
   * Sentinel's `failover-timeout`, in milliseconds. Two *automatic* failovers of one master start at least twice this
   * time apart; the limit does not apply to `failover()`. Default: 10000.
   */
  readonly failoverTimeoutMs?: number | undefined;
  /** The master's name. Default: `mymaster`. */
  readonly name?: string | undefined;
  /** Starts several masters, each with its own replicas, on the same sentinels. Default: only `name`. */
  readonly names?: readonly string[] | undefined;
  /**
   * `ports`: all servers share 127.0.0.1, each with its own port. `hosts` (Linux only): each server has its own
   * loopback address, all nodes share one port, and all sentinels another. Default: `ports`.
   */
  readonly addressing?: Addressing | undefined;
  /** The address that all servers listen on with `addressing: 'ports'`, such as `::1`. Default: `127.0.0.1`. */
  readonly host?: string | undefined;
  /**
   * A host name for {@link host} that all servers announce, such as `localhost`. The sentinels then resolve and
   * announce host names. Default: the IP address.
   */
  readonly hostname?: string | undefined;
  /** Puts a proxy in front of every server, which `isolate()` needs. Default: false. */
  readonly proxied?: boolean | undefined;
  /** The password of the nodes' default user. Default: none. */
  readonly nodePassword?: string | undefined;
  /** The password of the sentinels' default user. Default: none. */
  readonly sentinelPassword?: string | undefined;
  /** ACL lines for the nodes, such as `user app on >secret ~* &* +@all`. Default: none. */
  readonly nodeUsers?: readonly string[] | undefined;
  /** ACL lines for the sentinels. Default: none. */
  readonly sentinelUsers?: readonly string[] | undefined;
  /** Makes every server accept only TLS connections. Default: no TLS. */
  readonly tls?: ClusterTls | undefined;
  /** The path of the server's executable. Default: what `serverBinary()` finds. */
  readonly server?: string | undefined;
  /** Extra configuration directives for every node, such as `{ maxmemory: '10mb' }`. Default: none. */
  readonly nodeConfig?: Directives | undefined;
  /** Extra configuration directives for every sentinel. Default: none. */
  readonly sentinelConfig?: Directives | undefined;
  /** The startup timeout in milliseconds. Default: 20000. */
  readonly startTimeoutMs?: number | undefined;
}

type WithoutDefault = 'nodePassword' | 'sentinelPassword' | 'tls' | 'hostname';

/** {@link ClusterOptions} with the defaults filled in. */
export type ResolvedOptions = {
  readonly [K in Exclude<keyof ClusterOptions, WithoutDefault | 'name'>]-?: NonNullable<ClusterOptions[K]>;
} & Pick<ClusterOptions, WithoutDefault>;

/** Checks the options and fills in the defaults. */
export function resolveOptions(
  options: ClusterOptions,
  platform: NodeJS.Platform = process.platform,
): ResolvedOptions {
  if (platform === 'win32') {
    throw new Error(
      'Test clusters need a POSIX shell and signals, which Windows lacks. Run the tests in WSL.',
    );
  }
  const { replicas = 2, sentinels = 3 } = options;
  const names = options.names ?? [options.name ?? 'mymaster'];
  if (options.addressing === 'hosts' && platform !== 'linux') {
    throw new Error(
      `addressing: 'hosts' needs Linux, where all of 127.0.0.0/8 is local. This is ${platform}.`,
    );
  }
  const { addressing = 'ports', proxied = false } = options;
  if (options.host !== undefined && (addressing === 'hosts' || proxied)) {
    throw new Error(
      "host cannot be combined with `addressing: 'hosts'` or `proxied`, which assign their own addresses.",
    );
  }
  if (options.hostname !== undefined && addressing === 'hosts') {
    throw new Error(
      "hostname cannot be combined with `addressing: 'hosts'`, where every server has its own address.",
    );
  }
  checkInteger('replicas', replicas, 0);
  checkInteger('sentinels', sentinels, 1);
  if (names.length === 0 || new Set(names).size !== names.length) {
    throw new Error(`names must be a non-empty list without duplicates, but is [${names.join(', ')}].`);
  }
  return {
    replicas,
    sentinels,
    names,
    quorum: options.quorum ?? Math.floor(sentinels / 2) + 1,
    downAfterMs: options.downAfterMs ?? 1000,
    failoverTimeoutMs: options.failoverTimeoutMs ?? 10_000,
    addressing,
    host: options.host ?? '127.0.0.1',
    hostname: options.hostname,
    proxied,
    nodePassword: options.nodePassword,
    sentinelPassword: options.sentinelPassword,
    nodeUsers: options.nodeUsers ?? [],
    sentinelUsers: options.sentinelUsers ?? [],
    tls: options.tls,
    server: options.server ?? serverBinary(),
    nodeConfig: options.nodeConfig ?? {},
    sentinelConfig: options.sentinelConfig ?? {},
    startTimeoutMs: options.startTimeoutMs ?? 20_000,
  };
}

function checkInteger(name: string, value: number, min: number): void {
  if (!Number.isInteger(value) || value < min) {
    throw new Error(`${name} must be an integer of at least ${min}, but is ${value}.`);
  }
}
