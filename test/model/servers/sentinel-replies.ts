import { encode, encodeArray, encodeInfo, encodeMap, encodePush, type Fields } from '../base/resp.ts';
import type { Sentinel } from './sentinel.ts';
import type { Connection } from './server.ts';

/** The encoded reply of a sentinel that monitors one master. */
export function replyOfSentinel(
  sentinel: Sentinel,
  connection: Connection,
  [command, ...args]: readonly string[],
): string {
  const { world, name, failover, watchedMaster, nodes, peers } = sentinel;
  const map = (fields: Fields): string => encodeMap(fields, connection.isResp3);
  switch (command === 'SENTINEL' ? args[0] : command) {
    case 'HELLO':
      connection.isResp3 = !world.setup.isResp2;
      return connection.isResp3 ? map({ mode: 'sentinel' }) : '-ERR unknown command `HELLO`\r\n';
    case 'PING':
      return connection.channels && !connection.isResp3 ? encode(['pong', '']) : '+PONG\r\n';
    case 'INFO':
      return encodeInfo({ run_id: name, hz: sentinel.hz });
    case 'MYID':
      return encode(name);
    case 'SUBSCRIBE':
      connection.channels = args;
      return args.map((channel, i) => encodePush(['subscribe', channel, i + 1], connection.isResp3)).join('');
    case 'GET-MASTER-ADDR-BY-NAME':
      return encode([sentinel.namedMaster, `${watchedMaster.node.address.port}`]);
    case 'MASTER':
      if (world.setup.deniesSentinelMaster)
        return "-NOPERM User app has no permissions to run the 'sentinel|master' command\r\n";
      return map(
        Object.assign(watchedMaster.row(failover ? 'master,failover_in_progress' : 'master'), {
          'failover-state': failover?.state,
          'config-epoch': sentinel.configEpoch,
          quorum: world.quorum,
        }),
      );
    case 'REPLICAS': {
      const replicas = [...nodes.values()].filter((one) => one !== watchedMaster);
      return encodeArray(
        replicas.map((one) =>
          map(one.row(one.node.name === failover?.candidate ? 'slave,promoted' : 'slave')),
        ),
      );
    }
    case 'SENTINELS':
      return encodeArray([...peers].map(([id, { seenAt }]) => map(peerRow(world.sentinel(id), seenAt))));
    default:
      throw new Error(`The simulated sentinel does not know ${command} ${args[0]}.`);
  }
}

function peerRow({ name, address: { host, port }, now, world }: Sentinel, seenAt: number): Fields {
  const silentMs = Math.max(0, Math.floor(now - seenAt - world.timings.pingMs));
  const flags = silentMs > world.timings.downAfterMs ? 'sentinel,s_down' : 'sentinel';
  return { ip: host, port, runid: name, flags, 'last-ping-sent': silentMs };
}
