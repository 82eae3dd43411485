import { addressKey, formatAddress, sameAddress, type NodeAddress } from '@switchmaster/core';
import type { Row } from '../replies.ts';

/** Why a server could not be asked. */
export interface Trouble {
  readonly reason: 'unreachable' | 'silent' | 'busy' | 'full' | 'refused' | 'protected' | 'certificate';
  readonly message: string;
}

export interface Certificate {
  readonly validUntil: number;
  /** Why the certificate does not fit the announced host. `undefined` if it fits. */
  readonly mismatch: string | undefined;
}

/** A command that the ACL user of a sentinel or replica needs, and may not run. */
export interface Denial {
  readonly user: string;
  /** Sentinels at a node, replicas at their master, or sentinels at each other. */
  readonly purpose: 'sentinels' | 'replication' | 'peers';
  readonly command: string;
  /** The missing right, as `ACL SETUSER` takes it. */
  readonly rights: readonly string[];
}

interface Addressed {
  readonly address: NodeAddress;
}

interface ServerFacts extends Addressed {
  /** If set, only the address is known. */
  readonly trouble: Trouble | undefined;
  /** Fields of `INFO`. */
  readonly info: Row;
  /** Our questions that our user may not ask. */
  readonly refused: readonly string[];
  readonly certificate: Certificate | undefined;
  readonly denials: readonly Denial[];
}

export interface SentinelFacts extends ServerFacts {
  readonly kind: 'sentinel';
  readonly id: string | undefined;
  /** Its address as the other sentinels name it. */
  readonly announced: NodeAddress | undefined;
  /** Why it cannot be reached under that address. */
  readonly announcedTrouble: Trouble | undefined;
  /** `SENTINEL GET-MASTER-ADDR-BY-NAME`; `undefined` if it does not know the name. */
  readonly masterAddress: NodeAddress | undefined;
  /** `SENTINEL MASTER`, `REPLICAS` and `SENTINELS`. */
  readonly master: Row;
  readonly replicas: readonly Row[];
  readonly peers: readonly Row[];
  /** Why `SENTINEL CKQUORUM` fails. */
  readonly quorumTrouble: string | undefined;
}

export interface NodeFacts extends ServerFacts {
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
  readonly open: boolean | undefined;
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
export interface Survey {
  readonly name: string;
  /** Milliseconds since the epoch. */
  readonly at: number;
  readonly sentinels: readonly SentinelFacts[];
  /** Every node that a sentinel names. */
  readonly nodes: readonly NodeFacts[];
  /** Nodes that no sentinel names: masters and replicas of the others, and those that were given. */
  readonly others: readonly NodeFacts[];
}

export function isReached({ trouble }: { readonly trouble: Trouble | undefined }): boolean {
  return trouble === undefined;
}

/** Whether the server gives no answer at all. A refusal is an answer. */
export function isSilent({ trouble }: { readonly trouble: Trouble | undefined }): boolean {
  return trouble?.reason === 'unreachable' || trouble?.reason === 'silent';
}

/** The sentinels that answer and watch this master. */
export function watching({ sentinels }: Survey): SentinelFacts[] {
  return sentinels.filter(({ masterAddress }) => masterAddress !== undefined);
}

/** The node that most sentinels name as the master. */
export function masterOf(survey: Survey): NodeFacts | undefined {
  const votes = new Map<string, number>();
  for (const { masterAddress } of watching(survey)) {
    const key = masterAddress ? addressKey(masterAddress) : '';
    votes.set(key, (votes.get(key) ?? 0) + 1);
  }
  const [winner] = [...votes].sort(([, a], [, b]) => b - a)[0] ?? [];
  return survey.nodes.find(({ address }) => addressKey(address) === winner);
}

/** The nodes that the sentinels do not name as the master. */
export function replicasOf(survey: Survey): NodeFacts[] {
  const master = masterOf(survey);
  return survey.nodes.filter((node) => node !== master);
}

/** `replica-priority`, as the node or a sentinel tells it. */
export function priorityOf(survey: Survey, node: NodeFacts): string | undefined {
  return (
    node.info.get('slave_priority') ??
    node.config.get('replica-priority') ??
    viewsOf(survey, node)[0]?.get('slave-priority')
  );
}

/** A node's row from each sentinel that knows the node. */
export function viewsOf(survey: Survey, { address }: NodeFacts): Row[] {
  return watching(survey).flatMap(({ master, replicas }) =>
    [master, ...replicas].filter((row) => isRowOf(row, address)),
  );
}

/** Whether the master lists a replica under this address. Other servers may still not reach it there. */
export function isConnected(survey: Survey, { address }: NodeFacts): boolean {
  const rows = masterOf(survey)?.replicas ?? [];
  return rows.some(
    (row) => isRowOf(row, address) && row.get('state') === 'online' && Number(row.get('lag')) < 3,
  );
}

/** Whether neither the sentinels nor we reach a node. */
export function isDown(survey: Survey, node: NodeFacts): boolean {
  if (!isSilent(node) || isConnected(survey, node)) return false;
  return viewsOf(survey, node).every((row) => hasFlag(row, 's_down', 'o_down', 'disconnected'));
}

/** A sentinel's row from each of the other sentinels. */
export function viewsOfSentinel(survey: Survey, { id, address }: SentinelFacts): Row[] {
  return watching(survey).flatMap(({ peers }) =>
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

export function nameOf({ kind, address }: SentinelFacts | NodeFacts): string {
  return `${kind} ${formatAddress(address)}`;
}

/** Sorted by address, as people expect it. */
export function sorted(survey: Survey): Survey {
  const { sentinels, nodes, others } = survey;
  return {
    ...survey,
    sentinels: sentinels.toSorted(byAddress),
    nodes: nodes.toSorted(byAddress),
    others: others.toSorted(byAddress),
  };
}

/** `10.0.0.9` before `10.0.0.10`. */
export function byAddress({ address: a }: Addressed, { address: b }: Addressed): number {
  return a.host.localeCompare(b.host, 'en', { numeric: true }) || a.port - b.port;
}

export function addressesOf(servers: readonly Addressed[]): string[] {
  return servers.map(({ address }) => formatAddress(address));
}
