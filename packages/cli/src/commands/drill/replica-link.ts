import { lookup } from 'node:dns/promises';
import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { sameAddress } from '@switchmaster/core/internal';
import { ReplyError } from '@switchmaster/core/internal/cli';
import { query } from '../../servers/member.ts';
import { isRowOf } from '../../snapshot/snapshot.ts';
import { isReplicating, parseReplicaRows } from '../../servers/replica-rows.ts';
import { parseInfo, type Row, toAddress } from '../../servers/replies.ts';
import { parseRole } from '../../servers/role.ts';
import type { DrillTarget } from './target.ts';

export type Link = 'up' | 'down' | 'denied';

/**
 * The state of a replica's link. After its restart, the sentinels report the old link for up to ten seconds, and the
 * master may still list the old connection. So the master is queried only if the replica cannot be.
 */
export async function queryLink(target: DrillTarget, replica: NodeAddress): Promise<Link> {
  return await queryAtReplica(target, replica).catch(() => queryAtMaster(target, replica));
}

async function queryAtReplica({ servers }: DrillTarget, replica: NodeAddress): Promise<Link> {
  using node = await servers.connect('node', replica);
  const info = await query(node, 'INFO', 'replication');
  if (!(info instanceof ReplyError))
    return parseInfo(info).get('master_link_status') === 'up' ? 'up' : 'down';
  const role = parseRole(await node.request('ROLE'), formatAddress(replica));
  return role.kind === 'replica' && role.isLinkUp ? 'up' : 'down';
}

async function queryAtMaster({ servers, master }: DrillTarget, replica: NodeAddress): Promise<Link> {
  using node = await servers.connect('node', master);
  const reply = await query(node, 'INFO', 'replication');
  if (reply instanceof ReplyError) return 'denied';
  const info = parseInfo(reply);
  const rows = parseReplicaRows(info).filter((row) => isReplicating(row, info));
  if (rows.some((row) => isRowOf(row, replica))) return 'up';
  const matches = await Promise.all(rows.map((row) => resolvesTo(row, replica)));
  return matches.includes(true) ? 'up' : 'down';
}

/** The master lists the host name that a replica announces, while the sentinels may report its IP address. */
async function resolvesTo(row: Row, replica: NodeAddress): Promise<boolean> {
  const announced = toAddress(row.get('ip'), row.get('port'));
  if (!announced) return false;
  const found = await lookup(announced.host, { all: true }).catch(() => []);
  return found.some(({ address }) => sameAddress({ host: address, port: announced.port }, replica));
}
