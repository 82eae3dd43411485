import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { addressKey, sameAddress } from '@switchmaster/core/internal';
import { parseMonitoredMaster, type MonitoredMaster } from '@switchmaster/core/internal/cli';
import { isOnline, isResponsive } from '../servers/replica-rows.ts';
import { type Row, toNumber } from '../servers/replies.ts';

/** Why a server could not be queried. */
export interface ConnectionFailure {
  /**
   * `silent` is a timeout, `full` means `maxclients`, and `refused` means that the server rejected the credentials.
   * `classify()` in connection-failure.ts explains every value.
   */
  readonly reason: 'unreachable' | 'silent' | 'busy' | 'full' | 'refused' | 'protected' | 'certificate';
  /** `closed`: the host has refused or closed the connection. `expired`: its certificate has expired. */
  readonly detail?: 'closed' | 'expired';
  readonly message: string;
}

export interface Certificate {
  /** The earliest expiry in the chain. */
  readonly validUntil: number;
  /** Whether that is the expiry of a CA. */
  readonly isLimitedByCa?: boolean;
  /** Why the certificate does not match the announced host, or `undefined` if it does. */
  readonly mismatch: string | undefined;
}

/** A command that the ACL user of a sentinel or replica needs but may not run. */
export interface MissingPermission {
  readonly user: string;
  /** Who needs it: sentinels at a node, replicas at their master, or sentinels at each other. */
  readonly purpose: 'sentinels' | 'replication' | 'peers';
  readonly command: string;
  /** The missing rules, in the syntax of `ACL SETUSER`. */
  readonly aclRules: readonly string[];
}

interface Addressed {
  readonly address: NodeAddress;
}

interface ServerSnapshot extends Addressed {
  /** Why the server could not be queried. If this is set, the other fields are empty, except for the address. */
  readonly failure: ConnectionFailure | undefined;
  /** Fields of `INFO`. */
  readonly info: Row;
  /** The doctor's own commands that failed with `NOPERM`. */
  readonly deniedCommands: readonly string[];
  /** Why the reply to `CLIENT LIST` could not be read, although the server responds. */
  readonly clientListFailure?: ConnectionFailure | undefined;
  readonly certificate: Certificate | undefined;
  readonly missingPermissions: readonly MissingPermission[];
  /** Whether the default user needs no password. */
  readonly allowsAnonymous?: boolean | undefined;
}

export interface SentinelSnapshot extends ServerSnapshot {
  readonly kind: 'sentinel';
  readonly id: string | undefined;
  /** Set if its address is known to lead to other sentinels too. */
  readonly isBalanced?: boolean | undefined;
  /** The address that the other sentinels report for it. */
  readonly announced: NodeAddress | undefined;
  /** Why that address is unreachable. */
  readonly announcedFailure: ConnectionFailure | undefined;
  /** `SENTINEL GET-MASTER-ADDR-BY-NAME`; `undefined` if it does not know the name. */
  readonly masterAddress: NodeAddress | undefined;
  /** `SENTINEL MASTER`, `REPLICAS` and `SENTINELS`. */
  readonly master: Row;
  readonly replicas: readonly Row[];
  readonly peers: readonly Row[];
  /** Whether it has `tls-verify-hostnames yes`, the default from Redis 8.12. */
  readonly verifiesHostnames?: boolean | undefined;
  /** Why `SENTINEL CKQUORUM` fails. */
  readonly quorumError: string | undefined;
}

/** A node's entry for an ACL user. */
export interface AclUser {
  readonly isEnabled: boolean;
  /** The hashes must never be printed. */
  readonly passwords: 'nopass' | ReadonlySet<string>;
  /** The rules for commands, keys and channels, in the syntax of `ACL SETUSER`. */
  readonly permissions: ReadonlySet<string>;
}

export interface NodeSnapshot extends ServerSnapshot {
  readonly kind: 'node';
  readonly role: 'master' | 'replica' | undefined;
  /** The address of its master. */
  readonly replicates: NodeAddress | undefined;
  /** The `slave0`, `slave1`… fields of `INFO`. */
  readonly replicas: readonly Row[];
  /** `CONFIG GET`, without secrets. */
  readonly config: Row;
  /** Whether `masterauth` is set. */
  readonly hasMasterAuth: boolean | undefined;
  /** Commands that sentinels need but that `rename-command` hides. */
  readonly renamed: readonly string[];
  /** The ACL users of connected sentinels. */
  readonly sentinelUsers: readonly string[];
  /** The ACL users of connected clients. */
  readonly clientUsers: readonly string[];
  /** This node's entry for each user that is connected to any node. */
  readonly users: ReadonlyMap<string, AclUser>;
  /** The error code in its reply to `PING`, such as `MISCONF`. */
  readonly pingError: string | undefined;
  /** Whether `CLIENT PAUSE` blocks writes. */
  readonly writesPaused: boolean;
}

/** The state of a deployment at one moment. It is the only input of the rules. */
export interface Snapshot {
  readonly name: string;
  /** Milliseconds since the epoch. */
  readonly at: number;
  readonly sentinels: readonly SentinelSnapshot[];
  /** Every node that a sentinel reports. */
  readonly nodes: readonly NodeSnapshot[];
  /** Nodes that no sentinel reports: those from `--node`, and those found by following replication links. */
  readonly unmonitored: readonly NodeSnapshot[];
}

export function isQueryable({ failure }: { readonly failure: ConnectionFailure | undefined }): boolean {
  return failure === undefined;
}

/** Whether the server does not reply at all. An error reply counts as a reply. */
export function isUnresponsive({ failure }: { readonly failure: ConnectionFailure | undefined }): boolean {
  return failure?.reason === 'unreachable' || failure?.reason === 'silent';
}

/** The sentinels that respond and monitor this master. */
export function monitoringSentinels({ sentinels }: Snapshot): SentinelSnapshot[] {
  return sentinels.filter(({ masterAddress }) => masterAddress !== undefined);
}

/**
 * The sentinels that count towards a majority. A stopped one is listed under both its configured and its announced address
 * if DNS does not relate them, as with a forwarded port or a stopped container. It counts once.
 */
export function countedSentinels(snapshot: Snapshot): SentinelSnapshot[] {
  const stopped = snapshot.sentinels.filter(isUnresponsive);
  const unknownToPeers = stopped.filter((one) => viewsOfSentinel(snapshot, one).length === 0);
  const duplicates = new Set(unknownToPeers.slice(0, stopped.length - unknownToPeers.length));
  return snapshot.sentinels.filter((one) => !duplicates.has(one));
}

/**
 * The current master. Only the sentinels with the highest config epoch count, and the master that most of them report
 * is returned. Sentinels with a lower epoch have missed a failover and will adopt its result, even if they are the
 * majority. In a tie, the vote of a leader loses: it has adopted the epoch of a later failover, but not its result.
 */
export function masterOf(snapshot: Snapshot): NodeSnapshot | undefined {
  const votes = new Map<string, number>();
  const leads = ({ master }: SentinelSnapshot): number => Number(hasFlag(master, 'failover_in_progress'));
  const sentinels = monitoringSentinels(snapshot).toSorted((a, b) => leads(a) - leads(b));
  const latest = Math.max(...sentinels.map(configEpochOf));
  for (const { masterAddress } of sentinels.filter((sentinel) => configEpochOf(sentinel) === latest)) {
    const key = masterAddress ? addressKey(masterAddress) : '';
    votes.set(key, (votes.get(key) ?? 0) + 1);
  }
  const [winner] = [...votes].sort(([, a], [, b]) => b - a)[0] ?? [];
  return snapshot.nodes.find(({ address }) => addressKey(address) === winner);
}

export function configEpochOf({ master }: SentinelSnapshot): number {
  return toNumber(master.get('config-epoch')) ?? 0;
}

/** Every node except the master, which sentinels may list under a second address too. */
export function replicasOf(snapshot: Snapshot): NodeSnapshot[] {
  const master = masterOf(snapshot);
  return snapshot.nodes.filter((node) => !master || !isSameProcess(node, master));
}

/** Whether two addresses belong to the same server. */
export function isSameProcess(one: NodeSnapshot, other: NodeSnapshot): boolean {
  const runId = one.info.get('run_id');
  return one === other || (runId !== undefined && runId === other.info.get('run_id'));
}

export function isLoading({ info }: NodeSnapshot): boolean {
  return info.get('loading') === '1';
}

/** The bytes that count towards `maxmemory`. */
export function usedMemory({ info }: NodeSnapshot): number {
  return (toNumber(info.get('used_memory')) ?? 0) - (toNumber(info.get('mem_not_counted_for_evict')) ?? 0);
}

/** `replica-priority`, from the node or else from a sentinel. */
export function priorityOf(snapshot: Snapshot, node: NodeSnapshot): string | undefined {
  return (
    node.info.get('slave_priority') ??
    node.config.get('replica-priority') ??
    viewsOf(snapshot, node)[0]?.get('slave-priority')
  );
}

/** The entry for a node in `SENTINEL MASTER` or `SENTINEL REPLICAS`, from each sentinel that knows the node. */
export function viewsOf(snapshot: Snapshot, { address }: NodeSnapshot): Row[] {
  return monitoringSentinels(snapshot).flatMap(({ master, replicas }) =>
    [master, ...replicas].filter((row) => isRowOf(row, address)),
  );
}

/** The replicas that a sentinel knows but does not list: `SENTINEL REPLICAS` is denied, or they have `replica-announced no`. */
export function countUnlistedReplicas({
  master,
  replicas,
}: Pick<SentinelSnapshot, 'master' | 'replicas'>): number {
  return Math.max(0, (toNumber(master.get('num-slaves')) ?? 0) - replicas.length);
}

/** Whether the master lists an online replica at this address. The address may still be unreachable for others. */
export function isConnected(snapshot: Snapshot, { address }: NodeSnapshot): boolean {
  const rows = masterOf(snapshot)?.replicas ?? [];
  return rows.some((row) => isRowOf(row, address) && isOnline(row) && isResponsive(row));
}

/** Whether a node is unreachable both from here and for the sentinels. */
export function isDown(snapshot: Snapshot, node: NodeSnapshot): boolean {
  if (!isUnresponsive(node) || isConnected(snapshot, node)) return false;
  return viewsOf(snapshot, node).every((row) => hasFlag(row, 's_down', 'o_down', 'disconnected'));
}

/** The entry for a sentinel in `SENTINEL SENTINELS`, from each of the other sentinels. */
export function viewsOfSentinel(snapshot: Snapshot, { id, address }: SentinelSnapshot): Row[] {
  return monitoringSentinels(snapshot).flatMap(({ peers }) =>
    peers.filter((row) => (id !== undefined && row.get('runid') === id) || isRowOf(row, address)),
  );
}

export function isRowOf(row: Row, address: NodeAddress): boolean {
  const host = row.get('ip');
  return host !== undefined && sameAddress({ host, port: Number(row.get('port')) }, address);
}

/** Compares whole flags, because `master` is a prefix of `master_down`. */
export function hasFlag(row: Row, ...flags: readonly string[]): boolean {
  const set = (row.get('flags') ?? '').split(',');
  return flags.some((flag) => set.includes(flag));
}

export function nameOf({ kind, address }: SentinelSnapshot | NodeSnapshot): string {
  return `${kind} ${formatAddress(address)}`;
}

/** Sorts all servers by address. */
export function sortSnapshot(snapshot: Snapshot): Snapshot {
  const { sentinels, nodes, unmonitored } = snapshot;
  return {
    ...snapshot,
    sentinels: sentinels.toSorted(byAddress),
    nodes: nodes.toSorted(byAddress),
    unmonitored: unmonitored.toSorted(byAddress),
  };
}

/** `10.0.0.9` before `10.0.0.10`. */
export function byAddress({ address: a }: Addressed, { address: b }: Addressed): number {
  return a.host.localeCompare(b.host, 'en', { numeric: true }) || a.port - b.port;
}

export function addressesOf(servers: readonly Addressed[]): string[] {
  return servers.map(({ address }) => formatAddress(address));
}

/**
 * Other names under which the sentinels monitor these nodes. Each name fails over separately, which leaves two
 * masters.
 */
export function otherNames({ name, sentinels, nodes }: Snapshot): MonitoredMaster[] {
  const ours = new Set(nodes.map(({ address }) => addressKey(address)));
  const monitored = sentinels.flatMap(({ info }) =>
    [...info].flatMap(([key, value]) => (/^master\d+$/.test(key) ? (parseMonitoredMaster(value) ?? []) : [])),
  );
  const others = monitored.filter((one) => one.name !== name && ours.has(addressKey(one.address)));
  return [...new Map(others.map((one) => [one.name, one])).values()];
}
