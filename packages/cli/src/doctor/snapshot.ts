import { addressKey, formatAddress, sameAddress, type NodeAddress } from '@switchmaster/core';
import { type MonitoredMaster, parseMonitoredMaster } from '@switchmaster/core/internal';
import type { Row } from '../replies.ts';

/** Why a server could not be asked. */
export interface ConnectionFailure {
  readonly reason: 'unreachable' | 'silent' | 'busy' | 'full' | 'refused' | 'protected' | 'certificate';
  readonly message: string;
}

export interface Certificate {
  readonly validUntil: number;
  /** Why the certificate does not fit the announced host. `undefined` if it fits. */
  readonly mismatch: string | undefined;
}

/** A command that the ACL user of a sentinel or replica needs, and may not run. */
export interface MissingPermission {
  readonly user: string;
  /** Sentinels at a node, replicas at their master, or sentinels at each other. */
  readonly purpose: 'sentinels' | 'replication' | 'peers';
  readonly command: string;
  /** The missing right, as `ACL SETUSER` takes it. */
  readonly aclRules: readonly string[];
}

interface Addressed {
  readonly address: NodeAddress;
}

interface ServerSnapshot extends Addressed {
  /** If set, only the address is known. */
  readonly failure: ConnectionFailure | undefined;
  /** Fields of `INFO`. */
  readonly info: Row;
  /** Our questions that our user may not ask. */
  readonly deniedCommands: readonly string[];
  readonly certificate: Certificate | undefined;
  readonly missingPermissions: readonly MissingPermission[];
}

export interface SentinelSnapshot extends ServerSnapshot {
  readonly kind: 'sentinel';
  readonly id: string | undefined;
  /** Its address as the other sentinels name it. */
  readonly announced: NodeAddress | undefined;
  /** Why it cannot be reached under that address. */
  readonly announcedFailure: ConnectionFailure | undefined;
  /** `SENTINEL GET-MASTER-ADDR-BY-NAME`; `undefined` if it does not know the name. */
  readonly masterAddress: NodeAddress | undefined;
  /** `SENTINEL MASTER`, `REPLICAS` and `SENTINELS`. */
  readonly master: Row;
  readonly replicas: readonly Row[];
  readonly peers: readonly Row[];
  /** Why `SENTINEL CKQUORUM` fails. */
  readonly quorumError: string | undefined;
}

export interface NodeSnapshot extends ServerSnapshot {
  readonly kind: 'node';
  readonly role: 'master' | 'replica' | undefined;
  /** Its master. */
  readonly replicates: NodeAddress | undefined;
  /** Its replicas: `slave0` and so on, of `INFO`. */
  readonly replicas: readonly Row[];
  /** `CONFIG GET`, without secrets. */
  readonly config: Row;
  /** Whether it has a password for its own master. */
  readonly hasMasterAuth: boolean | undefined;
  /** Whether anybody may come in without a password. */
  readonly allowsAnonymous: boolean | undefined;
  /** Commands that sentinels need, and that were renamed there. */
  readonly renamed: readonly string[];
  /** The ACL users of connected sentinels. */
  readonly sentinelUsers: readonly string[];
  /** The ACL users of connected clients. */
  readonly clientUsers: readonly string[];
  /** A fingerprint of this node's entry for each user that is connected to any node. */
  readonly users: Row;
}

/** All that is known of a deployment at one moment. Rules read it and nothing else. */
export interface Snapshot {
  readonly name: string;
  /** Milliseconds since the epoch. */
  readonly at: number;
  readonly sentinels: readonly SentinelSnapshot[];
  /** Every node that a sentinel names. */
  readonly nodes: readonly NodeSnapshot[];
  /** Nodes that no sentinel names: masters and replicas of the others, and those that were given. */
  readonly unmonitored: readonly NodeSnapshot[];
}

export function isQueryable({ failure }: { readonly failure: ConnectionFailure | undefined }): boolean {
  return failure === undefined;
}

/** Whether the server gives no answer at all. A refusal is an answer. */
export function isUnresponsive({ failure }: { readonly failure: ConnectionFailure | undefined }): boolean {
  return failure?.reason === 'unreachable' || failure?.reason === 'silent';
}

/** The sentinels that answer and watch this master. */
export function monitoringSentinels({ sentinels }: Snapshot): SentinelSnapshot[] {
  return sentinels.filter(({ masterAddress }) => masterAddress !== undefined);
}

/** The node that most sentinels name as the master. */
export function masterOf(snapshot: Snapshot): NodeSnapshot | undefined {
  const votes = new Map<string, number>();
  for (const { masterAddress } of monitoringSentinels(snapshot)) {
    const key = masterAddress ? addressKey(masterAddress) : '';
    votes.set(key, (votes.get(key) ?? 0) + 1);
  }
  const [winner] = [...votes].sort(([, a], [, b]) => b - a)[0] ?? [];
  return snapshot.nodes.find(({ address }) => addressKey(address) === winner);
}

/** The nodes that the sentinels do not name as the master. */
export function replicasOf(snapshot: Snapshot): NodeSnapshot[] {
  const master = masterOf(snapshot);
  return snapshot.nodes.filter((node) => node !== master);
}

/** `replica-priority`, as the node or a sentinel tells it. */
export function priorityOf(snapshot: Snapshot, node: NodeSnapshot): string | undefined {
  return (
    node.info.get('slave_priority') ??
    node.config.get('replica-priority') ??
    viewsOf(snapshot, node)[0]?.get('slave-priority')
  );
}

/** A node's row from each sentinel that knows the node. */
export function viewsOf(snapshot: Snapshot, { address }: NodeSnapshot): Row[] {
  return monitoringSentinels(snapshot).flatMap(({ master, replicas }) =>
    [master, ...replicas].filter((row) => isRowOf(row, address)),
  );
}

/** Whether the master lists a replica under this address. Other servers may still not reach it there. */
export function isConnected(snapshot: Snapshot, { address }: NodeSnapshot): boolean {
  const rows = masterOf(snapshot)?.replicas ?? [];
  return rows.some(
    (row) => isRowOf(row, address) && row.get('state') === 'online' && Number(row.get('lag')) < 3,
  );
}

/** Whether neither the sentinels nor we reach a node. */
export function isDown(snapshot: Snapshot, node: NodeSnapshot): boolean {
  if (!isUnresponsive(node) || isConnected(snapshot, node)) return false;
  return viewsOf(snapshot, node).every((row) => hasFlag(row, 's_down', 'o_down', 'disconnected'));
}

/** A sentinel's row from each of the other sentinels. */
export function viewsOfSentinel(snapshot: Snapshot, { id, address }: SentinelSnapshot): Row[] {
  return monitoringSentinels(snapshot).flatMap(({ peers }) =>
    peers.filter((row) => (id !== undefined && row.get('runid') === id) || isRowOf(row, address)),
  );
}

export function isRowOf(row: Row, address: NodeAddress): boolean {
  const host = row.get('ip');
  return host !== undefined && sameAddress({ host, port: Number(row.get('port')) }, address);
}

/** Split on commas, since `master` is a part of `master_down` too. */
export function hasFlag(row: Row, ...flags: readonly string[]): boolean {
  const set = (row.get('flags') ?? '').split(',');
  return flags.some((flag) => set.includes(flag));
}

export function nameOf({ kind, address }: SentinelSnapshot | NodeSnapshot): string {
  return `${kind} ${formatAddress(address)}`;
}

/** Sorted by address, as people expect it. */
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
 * Finds other names under which the sentinels watch these nodes. They would fail over under each name, which leaves two
 * masters.
 */
export function otherNames({ name, sentinels, nodes }: Snapshot): MonitoredMaster[] {
  const ours = new Set(nodes.map(({ address }) => addressKey(address)));
  const watched = sentinels.flatMap(({ info }) =>
    [...info].flatMap(([key, value]) => (/^master\d+$/.test(key) ? (parseMonitoredMaster(value) ?? []) : [])),
  );
  const others = watched.filter((one) => one.name !== name && ours.has(addressKey(one.address)));
  return [...new Map(others.map((one) => [one.name, one])).values()];
}
