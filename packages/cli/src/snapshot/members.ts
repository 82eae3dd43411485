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
  readonly role: 'master' | 'replica' | 'sentinel';
  readonly address: NodeAddress;
  readonly version: string | undefined;
  /** `ok`, or why the server cannot be queried. */
  readonly state: 'ok' | 'down' | 'loading' | Exclude<ConnectionFailure['reason'], 'unreachable'>;
}

const roles: readonly MemberRow['role'][] = ['master', 'replica', 'sentinel'];

/** The master, the replicas and the sentinels. */
export function membersOf(snapshot: Snapshot): MemberRow[] {
  const master = masterOf(snapshot);
  return [
    ...snapshot.nodes.map((node) => toMemberRow(node, node === master ? 'master' : 'replica')),
    ...snapshot.sentinels.map((sentinel) => toMemberRow(sentinel, 'sentinel')),
  ].toSorted((a, b) => roles.indexOf(a.role) - roles.indexOf(b.role) || byAddress(a, b));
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
