import type { RedisNode } from './redis-node.ts';
import { encode, encodeInfo, type Fields } from '../base/resp.ts';
import type { Connection } from './server.ts';

/** After a read of this size, Node.js may read from the same socket again without a poll. */
export const fullChunkBytes = 16_384;

/** The encoded reply of a node, which is empty if the command blocks. */
export function replyOfNode(
  node: RedisNode,
  connection: Connection,
  [command, ...args]: readonly string[],
): string {
  const { of, offset, hasLink, address, world } = node;
  switch (command?.toUpperCase()) {
    case 'PING':
      return '+PONG\r\n';
    case 'LLEN':
      return args[1] === undefined ? encode(node.list.length) : node.read(connection, args[1]);
    case 'GET':
      return `+${'x'.repeat(fullChunkBytes)}\r\n`;
    case 'INFO':
      return encodeInfo(infoOf(node, args[0]));
    case 'ROLE': {
      if (of)
        return encode(['slave', of, address.port, hasLink ? 'connected' : 'sync', hasLink ? offset : -1]);
      const rows = node.online.map(({ replica, acknowledged }) => [
        replica.name,
        `${address.port}`,
        `${acknowledged}`,
      ]);
      return encode(['master', offset, rows]);
    }
    case 'PUBLISH':
    case 'SPUBLISH':
      connection.writeOffset = node.propagate(50);
      return encode(0);
    case 'RPUSH':
      if (of) return "-READONLY You can't write against a read only replica.\r\n";
      if (world.setup.wantsReplicas && node.online.length === 0)
        return '-NOREPLICAS Not enough good replicas to write.\r\n';
      return node.append(connection, args[1] ?? '');
    case 'WAIT':
      if (world.setup.deniesWait) return "-NOPERM User app has no permissions to run the 'wait' command\r\n";
      if (of) return '-ERR WAIT cannot be used with replica instances.\r\n';
      return node.wait(connection, Number(args[0]), Number(args[1]));
    default:
      throw new Error(`The simulated node does not know ${command}.`);
  }
}

function infoOf(node: RedisNode, section: string | undefined): Fields {
  const { of, offset, former, writes, address } = node;
  const uptime = Math.floor(node.now / 1000) - Math.floor(node.startedAt / 1000);
  if (section === 'server') return { run_id: node.runId, uptime_in_seconds: uptime };
  if (section === 'persistence') return { rdb_changes_since_last_save: writes, rdb_last_save_time: 1 };
  if (section === 'commandstats') return { cmdstat_rpush: `calls=${writes},usec=1` };
  const fields: Record<string, Fields[string]> = {
    role: of ? 'slave' : 'master',
    master_host: of,
    master_port: of && address.port,
    master_link_status: of && (node.hasLink ? 'up' : 'down'),
    slave_repl_offset: of && offset,
    connected_slaves: node.links.size,
    min_slaves_good_slaves: node.world.setup.wantsReplicas ? node.online.length : undefined,
    master_replid: node.replicationId,
    master_replid2: former.id,
    master_repl_offset: offset,
    second_repl_offset: former.offset,
  };
  for (const [i, { replica, isOnline, acknowledged, heardAt }] of [...node.links].entries()) {
    const state = isOnline ? 'online' : 'wait_bgsave';
    const lag = Math.floor(node.now / 1000) - Math.floor(heardAt / 1000);
    fields[`slave${i}`] =
      `ip=${replica.name},port=${address.port},state=${state},offset=${acknowledged},lag=${lag}`;
  }
  return fields;
}
