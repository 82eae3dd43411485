import { formatAddress } from '../address.ts';
import { markTransient, SwitchmasterError } from '../errors.ts';
import type { NodeEndpoint } from '../nodes/node.ts';
import { replicationQuery } from '../topology/replies/queries.ts';
import type { RespConnection } from '../wire/resp-connection.ts';
import { describeEndpoint, type Endpoint } from '../wire/dial.ts';
import { parseInfo } from '../wire/resp/fields.ts';
import type { NodeReport } from './node-reports.ts';

/** A node's current and previous replication IDs. Empty if it shows none. */
export async function queryReplicationIds(connection: RespConnection, endpoint: Endpoint): Promise<string[]> {
  const [info] = await endpoint.fallbacks.run(connection, [replicationQuery]);
  const fields = parseInfo(typeof info === 'string' ? info : '');
  // An unused ID consists of zeros.
  return ['master_replid', 'master_replid2']
    .map((name) => fields.get(name) ?? '')
    .filter((id) => /[^0]/.test(id));
}

/**
 * Refuses connections if the server provably is not the master of `replica`. An address such as 127.0.0.1 can mean another
 * server here than on the replica's machine.
 */
export function asMasterOf(replica: NodeReport, endpoint: NodeEndpoint): NodeEndpoint {
  const { node, replicationId, isDragonfly } = replica;
  const refusal = (problem: string): SwitchmasterError =>
    new SwitchmasterError(
      'MASTER_UNREACHABLE',
      `The connection to ${describeEndpoint(endpoint)} ${problem}.`,
    );
  const select = async (open: () => Promise<RespConnection>): Promise<RespConnection> => {
    if (isDragonfly)
      throw refusal(
        "was not opened: a Dragonfly replica may name its master's admin port, which skips ACLs and pauses",
      );
    const connection = await (endpoint.select?.(open) ?? open());
    const ids = replicationId ? await queryReplicationIds(connection, endpoint) : [];
    if (ids.length === 0 || ids.some((id) => id === replicationId)) return connection;
    connection.destroy();
    const problem = `reached the wrong server: its replication ID is not that of ${formatAddress(node)}, which replicates from this address. If that master has a different address from here, set \`mapAddress\``;
    throw markTransient(refusal(problem));
  };
  return { ...endpoint, select, knownOnlyFrom: () => node };
}
