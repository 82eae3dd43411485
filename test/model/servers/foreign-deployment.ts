import { sameAddress } from '../../../packages/core/src/address.ts';
import { reportingSentinels } from '../../../packages/core/src/topology/state/consensus.ts';
import { isMaster } from '../../../packages/core/src/topology/state/selectors.ts';
import type { Topology } from '../../../packages/core/src/topology/state/topology.ts';
import { nodePort } from './redis-node.ts';
import { encode, encodeArray, encodeInfo, encodeMap, encodePush } from '../base/resp.ts';
import { sentinelPort } from './sentinel.ts';
import { Server, type Connection } from './server.ts';

/* Another deployment with the same master name and a higher config epoch. Stale names and reused addresses lead to it. */

export const foreignId = 'foreign';
export const foreignMaster = 'X';

const replies: Readonly<Record<string, string>> = {
  HELLO: encodeMap({ mode: 'sentinel' }, true),
  MYID: encode(foreignId),
  'GET-MASTER-ADDR-BY-NAME': encode([foreignMaster, `${nodePort}`]),
  MASTER: encodeMap({ 'config-epoch': 99 }, true),
  REPLICAS: encode([]),
  SENTINELS: encodeArray(['x1', 'x2'].map((ip) => encodeMap({ ip, port: sentinelPort, runid: ip }, true))),
  ROLE: encode(['master', 0, []]),
  INFO: encodeInfo({ run_id: foreignId, uptime_in_seconds: 3600 }),
};

/** Replies in place of one of our servers. */
export class ForeignServer extends Server {
  override ip: string = foreignId;

  /** A resolver recognizes it only by comparison: with a connected sentinel of its own, or with a run ID. */
  isRecognizable(topology: Topology): boolean {
    const reports = reportingSentinels(topology.sentinels);
    if (this.address.port === sentinelPort) return reports.length > 0;
    const hasRunId = reports.some(([, { runIds }]) => runIds?.some((one) => sameAddress(one, this.address)));
    return hasRunId || isMaster(topology, this.address);
  }

  protected execute(_: Connection, [command = '', ...args]: readonly string[]): string {
    if (command === 'SUBSCRIBE') return args.map((one) => encodePush(['subscribe', one, 1], true)).join('');
    return replies[command === 'SENTINEL' ? (args[0] ?? '') : command] ?? encode(0);
  }

  restart(): void {}
}
