import type { NodeAddress } from '@switchmaster/core';
import { ReplyError, type Reply, type ServerConnection } from '@switchmaster/core/internal/cli';
import { query } from '../member.ts';
import { parseInfo, toAddress, toRow, toRows, toStrings } from '../replies.ts';

/** Another sentinel, with the address that it announces. */
export interface Peer {
  readonly id: string;
  readonly address: NodeAddress;
}

/** Who a sentinel is, and which servers it knows. */
export interface SentinelReport {
  readonly id: string | undefined;
  /** Distinguishes sentinels that share an ID because their `sentinel.conf` was copied. */
  readonly process: string | undefined;
  readonly rejection: ReplyError | undefined;
  readonly masters: readonly NodeAddress[];
  readonly replicas: readonly NodeAddress[];
  readonly peers: readonly Peer[];
  /** The replies to `SENTINEL MASTER` and `SENTINEL REPLICAS`. */
  readonly replies: { readonly master: Reply; readonly replicas: Reply };
}

export const emptyReport: SentinelReport = {
  id: undefined,
  process: undefined,
  rejection: undefined,
  masters: [],
  replicas: [],
  peers: [],
  replies: { master: null, replicas: null },
};

/** Returns `undefined` if the sentinel lacks or denies the command. */
export async function queryId(connection: ServerConnection): Promise<string | undefined> {
  const id = await query(connection, 'SENTINEL', 'MYID');
  return typeof id === 'string' ? id : undefined;
}

/** A command that the sentinel rejects leaves its fields empty. */
export async function queryReport(connection: ServerConnection, name: string): Promise<SentinelReport> {
  const [id, info, address, master, replicas, peers] = await Promise.all([
    queryId(connection),
    query(connection, 'INFO', 'server'),
    query(connection, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name),
    query(connection, 'SENTINEL', 'MASTER', name),
    query(connection, 'SENTINEL', 'REPLICAS', name),
    query(connection, 'SENTINEL', 'SENTINELS', name),
  ]);
  const [host, port] = toStrings(address);
  const row = toRow(master);
  const masters = [toAddress(host, port), toAddress(row.get('ip'), row.get('port'))];
  return {
    id,
    process: id && `${id} ${parseInfo(info).get('run_id')}`,
    rejection: address instanceof ReplyError ? address : undefined,
    masters: masters.filter((one) => one !== undefined),
    replicas: toRows(replicas).flatMap((one) => toAddress(one.get('ip'), one.get('port')) ?? []),
    peers: toRows(peers).flatMap((one) => {
      const peer = toAddress(one.get('ip'), one.get('port'));
      return peer ? [{ id: one.get('runid') ?? '', address: peer }] : [];
    }),
    replies: { master, replicas },
  };
}
