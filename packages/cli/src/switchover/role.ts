import type { NodeAddress, Reply } from '@switchmaster/core';
import { toAddress, toStrings } from '../replies.ts';
import type { ReconnectingConnection } from '../reconnecting-connection.ts';

/** A node's role and replication offset. */
export type Role =
  | { readonly kind: 'master'; readonly offset: bigint }
  | {
      readonly kind: 'replica';
      readonly offset: bigint;
      readonly of: NodeAddress | undefined;
      readonly isLinkUp: boolean;
    };

export async function queryRole(connection: ReconnectingConnection): Promise<Role> {
  return parseRole(await connection.request('ROLE'), connection.label);
}

export function parseRole(reply: Reply, where: string): Role {
  const [kind, ...rest] = toStrings(reply);
  if (kind === 'master') return { kind, offset: toOffset(rest[0]) };
  if (kind !== 'slave') throw new Error(`${where} is not a Redis data node`);
  const [host, port, state, offset] = rest;
  return {
    kind: 'replica',
    offset: toOffset(offset),
    of: toAddress(host, port),
    isLinkUp: state === 'connected',
  };
}

/** -1 while a replica has no offset. */
function toOffset(text: string | undefined): bigint {
  return text !== undefined && /^-?\d+$/.test(text) ? BigInt(text) : -1n;
}
