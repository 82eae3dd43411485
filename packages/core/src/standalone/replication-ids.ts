import { formatAddress } from '../address.ts';
import { markTransient, SwitchmasterError } from '../errors.ts';
import { replicationQuery } from '../topology/replies/queries.ts';
import type { Connection } from '../wire/connection.ts';
import { describeEndpoint, type Endpoint } from '../wire/dial.ts';
import { parseInfo } from '../wire/resp/fields.ts';
import type { NodeReport } from './node-reports.ts';

/** A node's current and previous replication IDs. Empty if it shows none. */
export async function queryReplicationIds(
  connection: Connection,
  { fallbacks }: Endpoint,
): Promise<string[]> {
  const [info] = await fallbacks.run(connection, [replicationQuery]);
  const fields = parseInfo(typeof info === 'string' ? info : '');
  // An unused ID consists of zeros.
  return ['master_replid', 'master_replid2'].flatMap((name) => fields.get(name) ?? []).filter(isUsed);
}

function isUsed(id: string): boolean {
  return /[^0]/.test(id);
}

/**
 * Closes the connection and throws if its server provably is not the master of `replica`. An address such as 127.0.0.1
 * can mean another server here than on the replica's machine.
 */
export async function assertMasterOf(
  { node, replicationIds: expected = [] }: NodeReport,
  connection: Connection,
  endpoint: Endpoint,
): Promise<void> {
  if (expected.length === 0) return;
  const ids = await queryReplicationIds(connection, endpoint);
  if (ids.length === 0 || ids.some((id) => expected.includes(id))) return;
  connection.destroy();
  const message = `The connection to ${describeEndpoint(endpoint)} reached the wrong server: its replication ID is not that of ${formatAddress(node)}, which replicates from this address. If that master has a different address from here, set \`mapAddress\`.`;
  throw markTransient(new SwitchmasterError('MASTER_UNREACHABLE', message));
}
