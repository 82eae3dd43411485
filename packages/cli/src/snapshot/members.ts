import { formatAddress, type NodeAddress } from '@switchmaster/core';
import {
  byAddress,
  masterOf,
  type NodeSnapshot,
  type SentinelSnapshot,
  type Snapshot,
  type ConnectionFailure,
} from './snapshot.ts';

/** One row of the table of servers. */
export interface MemberRow {
  /** The role that the server reports. For a node that reports none, the role that the sentinels assign to it. */
  readonly role: 'master' | 'replica' | 'sentinel';
  readonly address: NodeAddress;
  readonly version: string | undefined;
  /** `ok`, or why the server cannot be queried. */
  readonly state: 'ok' | 'down' | 'loading' | Exclude<ConnectionFailure['reason'], 'unreachable'>;
}

/** The sentinels' master, the other nodes and the sentinels. */
export function membersOf(snapshot: Snapshot): MemberRow[] {
  const master = masterOf(snapshot);
  const others = snapshot.nodes.filter((node) => node !== master);
  return [
    ...(master ? [toMemberRow(master, master.role ?? 'master')] : []),
    ...others.toSorted(byAddress).map((node) => toMemberRow(node, node.role ?? 'replica')),
    ...snapshot.sentinels.toSorted(byAddress).map((sentinel) => toMemberRow(sentinel, 'sentinel')),
  ];
}

function toMemberRow(
  { address, info, failure }: NodeSnapshot | SentinelSnapshot,
  role: MemberRow['role'],
): MemberRow {
  const version = info.get('valkey_version') ?? info.get('redis_version');
  const reason = failure?.reason ?? (info.get('loading') === '1' ? 'loading' : 'ok');
  return { role, address, version, state: reason === 'unreachable' ? 'down' : reason };
}

export function memberJson({ address, ...rest }: MemberRow): object {
  return { address: formatAddress(address), ...rest };
}
