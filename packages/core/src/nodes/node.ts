import { markTransient, isSwitchmasterError, SwitchmasterError } from '../errors.ts';
import { parseHello, parseRole, type NodeRole } from '../topology/node-role.ts';
import { nodePingQuery, nodeRoleQuery, nodeHelloQuery } from '../topology/queries.ts';
import { isAuthError } from '../wire/command.ts';
import { Connection } from '../wire/connection.ts';
import { describeEndpoint, type Endpoint } from '../wire/dial.ts';

import { ReplyError } from '../wire/resp/reply.ts';

/** Dials a Redis node and authenticates; `signal` ends the connection at any time. */
export async function openNode(endpoint: Endpoint, signal: AbortSignal): Promise<Connection> {
  const connection = await Connection.open(endpoint, signal);
  try {
    await connection.authenticate();
    return connection;
  } catch (error) {
    connection.destroy();
    throw error;
  }
}

/** Connections to nodes that have loaded their data: a second command was answered, or refused. */
const loadedConnections = new WeakSet<Connection>();

/** Asks a node for its role. A loading node answers only `ROLE`. So a fresh connection also sends another command. */
export async function queryRole(connection: Connection, endpoint: Endpoint): Promise<NodeRole> {
  try {
    const queries = loadedConnections.has(connection) ? [nodeRoleQuery] : [nodeRoleQuery, nodePingQuery];
    const [reply, pingReply] = await endpoint.fallbacks.run(connection, queries);
    if (reply instanceof ReplyError) throw reply;
    const role = reply === undefined ? await queryRoleByHello(connection, endpoint) : parseRole(reply);
    if (pingReply instanceof ReplyError && pingReply.code === 'LOADING')
      throw markTransient(
        new SwitchmasterError('MASTER_UNREACHABLE', `${describeEndpoint(endpoint)} is loading its data`),
      );
    loadedConnections.add(connection);
    if (role !== undefined) return role;
    throw new SwitchmasterError(
      'ROLE_MISMATCH',
      `${describeEndpoint(endpoint)} is a sentinel, not a Redis node`,
    );
  } catch (error) {
    if (isSwitchmasterError(error)) throw error;
    if (isAuthError(error)) throw connection.rejectionError(error, ['ROLE']);
    // An error reply may be temporary, such as `-LOADING`. Any other answer does not come from a Redis node.
    const code = error instanceof ReplyError ? 'MASTER_UNREACHABLE' : 'PROTOCOL_ERROR';
    const message = `${describeEndpoint(endpoint)} has no answer to ROLE: ${connection.redact(error as Error)}`;
    throw new SwitchmasterError(code, message);
  }
}

async function queryRoleByHello(
  connection: Connection,
  { fallbacks }: Endpoint,
): Promise<NodeRole | undefined> {
  const [hello] = await fallbacks.run(connection, [nodeHelloQuery]);
  if (hello instanceof ReplyError) throw hello;
  return parseHello(hello);
}
