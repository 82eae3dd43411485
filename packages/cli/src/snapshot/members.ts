import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { hasDiskError } from './disk-errors.ts';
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
  /** `ok`, or why the server does not work. */
  readonly state: 'ok' | 'down' | 'loading' | 'misconf' | Exclude<ConnectionFailure['reason'], 'unreachable'>;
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

function toMemberRow(server: NodeSnapshot | SentinelSnapshot, role: MemberRow['role']): MemberRow {
  const { address, info } = server;
  const version = info.get('valkey_version') ?? info.get('redis_version');
  return { role, address, version, state: stateOf(server) };
}

function stateOf(server: NodeSnapshot | SentinelSnapshot): MemberRow['state'] {
  const { info, failure } = server;
  if (failure) return failure.reason === 'unreachable' ? 'down' : failure.reason;
  if (info.get('loading') === '1') return 'loading';
  return server.kind === 'node' && hasDiskError(server) ? 'misconf' : 'ok';
}

export function memberJson({ address, ...rest }: MemberRow): object {
  return { address: formatAddress(address), ...rest };
}
