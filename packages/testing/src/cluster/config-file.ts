import { isIP } from 'node:net';
import type { Address } from '../wire/address.ts';

/** Extra directives: the name (which may hold spaces, such as `sentinel resolve-hostnames`) and the value. */
export type Directives = Readonly<Record<string, string>>;

export interface Credentials {
  /** Undefined: the default user. */
  readonly username: string | undefined;
  readonly password: string;
}

/** Paths of the files that hold the certificate. */
export interface TlsFiles {
  readonly key: string;
  readonly cert: string;
  readonly ca: string;
}

/** What nodes and sentinels have in common. */
interface ServerConfig {
  /** The address that the process listens on. */
  readonly listen: Address;
  /** The address that it announces to other servers. */
  readonly announce: Address;
  /** The source address of its outgoing connections, or `undefined` for the default. */
  readonly source: string | undefined;
  readonly password: string | undefined;
  readonly users: readonly string[];
  readonly tls: TlsFiles | undefined;
  readonly extra: Directives;
}

export interface NodeConfig extends ServerConfig {
  /** `undefined` for a node that starts as a master. */
  readonly replicaOf: Address | undefined;
  /** The credentials for replication. */
  readonly replication: Credentials | undefined;
}

export interface SentinelConfig extends ServerConfig {
  /** 40 hexadecimal digits. */
  readonly id: string;
  readonly groups: readonly MonitoredGroup[];
  readonly downAfterMs: number;
  readonly failoverTimeoutMs: number;
  /** The credentials for its connections to nodes. */
  readonly nodes: Credentials | undefined;
  /** The credentials for its connections to other sentinels. */
  readonly sentinels: Credentials | undefined;
}

/** A master that a sentinel monitors. */
export interface MonitoredGroup {
  readonly name: string;
  readonly master: Address;
  readonly replicas: readonly Address[];
  readonly quorum: number;
  readonly epoch: number;
}

/** The configuration file of a node. */
export function nodeConfigFile(config: NodeConfig): string {
  const { announce, replicaOf, replication, tls } = config;
  return lines([
    ...serverLines(config),
    'save ""',
    'appendonly no',
    // After a diskless sync, the master buffers new writes until the replica's first ACK, up to a second later. A
    // failover in that second would lose them, whatever the client does.
    'repl-diskless-sync no',
    `replica-announce-ip ${argument(announce.host)}`,
    `replica-announce-port ${announce.port}`,
    ...(replicaOf ? [`replicaof ${argument(replicaOf.host)} ${replicaOf.port}`] : []),
    ...(replication?.username === undefined ? [] : [`masteruser ${argument(replication.username)}`]),
    ...(replication ? [`masterauth ${quote(replication.password)}`] : []),
    ...(tls ? ['tls-replication yes'] : []),
    ...extraLines(config.extra),
  ]);
}

/** The initial configuration file of a sentinel, which rewrites it at runtime. */
export function sentinelConfigFile(config: SentinelConfig): string {
  const { announce, id, sentinels, tls } = config;
  return lines([
    ...serverLines(config),
    `sentinel myid ${id}`,
    ...(isIP(announce.host) ? [] : ['sentinel resolve-hostnames yes', 'sentinel announce-hostnames yes']),
    `sentinel announce-ip ${argument(announce.host)}`,
    `sentinel announce-port ${announce.port}`,
    ...(sentinels?.username === undefined ? [] : [`sentinel sentinel-user ${argument(sentinels.username)}`]),
    ...(sentinels ? [`sentinel sentinel-pass ${quote(sentinels.password)}`] : []),
    ...(tls ? ['tls-replication yes'] : []),
    ...config.groups.flatMap((group) => groupLines(group, config)),
    ...extraLines(config.extra),
  ]);
}

function groupLines(
  group: MonitoredGroup,
  { downAfterMs, failoverTimeoutMs, nodes }: SentinelConfig,
): string[] {
  const { master, replicas, quorum, epoch } = group;
  const name = argument(group.name);
  return [
    `sentinel monitor ${name} ${argument(master.host)} ${master.port} ${quorum}`,
    `sentinel down-after-milliseconds ${name} ${downAfterMs}`,
    `sentinel failover-timeout ${name} ${failoverTimeoutMs}`,
    ...(nodes?.username === undefined ? [] : [`sentinel auth-user ${name} ${argument(nodes.username)}`]),
    ...(nodes ? [`sentinel auth-pass ${name} ${quote(nodes.password)}`] : []),
    `sentinel config-epoch ${name} ${epoch}`,
    ...replicas.map(({ host, port }) => `sentinel known-replica ${name} ${argument(host)} ${port}`),
  ];
}

function serverLines({ listen, announce, source, password, users, tls }: ServerConfig): string[] {
  return [
    // A name such as `localhost` may resolve to IPv4 and IPv6. The dash makes the IPv6 address optional.
    `bind ${argument(listen.host)}${isIP(announce.host) ? '' : ' -::1'}`,
    ...(tls ? ['port 0', `tls-port ${listen.port}`, 'tls-auth-clients no'] : [`port ${listen.port}`]),
    ...(tls
      ? [
          `tls-cert-file ${argument(tls.cert)}`,
          `tls-key-file ${argument(tls.key)}`,
          `tls-ca-cert-file ${argument(tls.ca)}`,
        ]
      : []),
    ...(source === undefined ? [] : [`bind-source-addr ${argument(source)}`]),
    'protected-mode no',
    ...(password === undefined ? [] : [`requirepass ${quote(password)}`]),
    ...users,
  ];
}

function extraLines(extra: Directives): string[] {
  return Object.entries(extra).map(([name, value]) => `${name} ${value}`);
}

/** A value as one argument, with quotes only if it needs them. */
export function argument(text: string): string {
  return /^[\w.:/@-]+$/.test(text) ? text : quote(text);
}

function quote(text: string): string {
  return `"${text.replaceAll(/["\\]/g, '\\$&').replaceAll(/\p{Cc}/gu, hexEscapes)}"`;
}

function hexEscapes(text: string): string {
  return Buffer.from(text).toString('hex').replaceAll(/../g, '\\x$&');
}

/** The users and the extra directives are in the syntax of the file, so they cannot be quoted. */
function lines(all: readonly string[]): string {
  const broken = all.find((line) => /[\n\r\0]/.test(line));
  if (broken === undefined) return `${all.join('\n')}\n`;
  // The rest of the line may contain a password.
  const [directive] = broken.trim().split(/\s/);
  throw new Error(
    `The directive "${directive}" contains a line break or a null byte. Put the value in double quotes, and escape that character, as in "a\\nb".`,
  );
}
