import type { NodeAddress } from '@switchmaster/core';
import { parseNodeRole, type Reply } from '@switchmaster/core/internal/cli';
import { toStrings } from './replies.ts';
import type { ReconnectingConnection } from './reconnecting-connection.ts';

/** A node's role and replication offset. */
export type Role =
  | { readonly kind: 'master'; readonly offset: bigint }
  | {
      readonly kind: 'replica';
      readonly offset: bigint;
      /** The address of the replica's master. */
      readonly of: NodeAddress | undefined;
      readonly isLinkUp: boolean;
      /** Whether it is waiting for its master's snapshot, receiving it or loading it. */
      readonly isSyncing: boolean;
    };

export async function queryRole(connection: ReconnectingConnection): Promise<Role> {
  return parseRole(await connection.request('ROLE'), connection.label);
}

/** Returns `false` if the node cannot be queried. */
export async function isMaster(connection: ReconnectingConnection): Promise<boolean> {
  try {
    return (await queryRole(connection)).kind === 'master';
  } catch {
    return false;
  }
}

/** Core rounds offsets to numbers, and accepts replicas that report none. A switchover needs the exact offset. */
export function parseRole(reply: Reply, label: string): Role {
  const [kind, masterOffset, , state, replicaOffset] = toStrings(reply);
  if (kind === 'master') return { kind, offset: toOffset(masterOffset) };
  const role = kind === 'slave' ? parseNodeRole(reply) : undefined;
  if (role?.kind !== 'replica')
    throw new Error(
      `${label} is not a Redis data node: its reply to ROLE is neither "master" nor "slave". Check --map-address and the addresses that the sentinels report`,
    );
  const isSyncing = state === 'handshake' || state === 'sync';
  return { kind: role.kind, offset: toOffset(replicaOffset), of: role.of, isLinkUp: role.linkUp, isSyncing };
}

/** Parses a replication offset. Returns -1 for a replica that has not synchronized yet. */
function toOffset(text: string | undefined): bigint {
  return text !== undefined && /^-?\d+$/.test(text) ? BigInt(text) : -1n;
}
