import { formatAddress, type NodeAddress } from '../address.ts';
import { now } from '../clock.ts';
import {
  asSwitchmasterError,
  markTransient,
  isSwitchmasterError,
  SwitchmasterError,
  toSentence,
  withAdvice,
} from '../errors.ts';
import { parseInstance } from '../topology/identity/node-identity.ts';
import { parseHello, parseRole, type Instance, type NodeRole } from '../topology/replies/node-role.ts';
import {
  nodeHelloQuery,
  nodeInstanceQuery,
  nodePingQuery,
  nodeRoleQuery,
} from '../topology/replies/queries.ts';
import { isAuthError } from '../wire/command.ts';
import { RespConnection } from '../wire/resp-connection.ts';
import { describeEndpoint, hasReplied, type Endpoint } from '../wire/dial.ts';
import { reachedServerErrors } from '../wire/reached.ts';
import { ReplyError, type Reply } from '../wire/resp/reply.ts';
import type { RetriedEndpoint } from '../wire/slow/slow-connections.ts';
import { isBusy, markBusy } from './busy.ts';

/** Connects to a Redis node and authenticates. Aborting `signal` closes the connection, also later. */
export function openNode(endpoint: NodeEndpoint, signal: AbortSignal): Promise<RespConnection> {
  const open = (): Promise<RespConnection> => openAuthenticated(endpoint, signal);
  return endpoint.select?.(open) ?? open();
}

async function openAuthenticated(endpoint: Endpoint, signal: AbortSignal): Promise<RespConnection> {
  const connection = await RespConnection.open(endpoint, signal);
  try {
    await connection.login.authenticate();
    return connection;
  } catch (error) {
    connection.destroy();
    throw error;
  }
}

/** Like {@link openNode}, for a caller that queries the role at once. That query fails if the credentials are rejected. */
export function openNodeForQuery(endpoint: NodeEndpoint, signal: AbortSignal): Promise<RespConnection> {
  const open = async (): Promise<RespConnection> => {
    const connection = await RespConnection.open(endpoint, signal);
    connection.login.start();
    return connection;
  };
  return endpoint.select?.(open) ?? open();
}

/** An endpoint whose server can be checked against what the sentinels report. */
export interface NodeEndpoint extends RetriedEndpoint {
  /** Throws if the role comes from the wrong server. */
  readonly verify?: (role: NodeRole) => void;
  /** Calls `open` until it reaches the right node, if the address can lead to several. */
  readonly select?: ((open: () => Promise<RespConnection>) => Promise<RespConnection>) | undefined;
  /** The configured replica that names this node as its master, if no configured address leads to this node. */
  readonly knownOnlyFrom?: () => NodeAddress | undefined;
  /** The endpoint for a client's new connection, if a configured address may lead to another server by now. */
  readonly resolve?: (signal: AbortSignal) => Promise<NodeEndpoint>;
}

/** The server process of each connection whose node has finished loading its data. */
const instances = new WeakMap<RespConnection, Instance>();

const peekedRoles = new WeakMap<RespConnection, NodeRole>();

const dragonflyConnections = new WeakSet<RespConnection>();

/** Known once {@link queryRole} has read the run ID. */
export function isDragonfly(connection: RespConnection): boolean {
  return dragonflyConnections.has(connection);
}

/** Queries the role for `select`. The {@link queryRole} that follows `openNode()` reuses the reply. */
export async function peekRole(connection: RespConnection, endpoint: Endpoint): Promise<NodeRole> {
  const role = await queryRole(connection, endpoint);
  peekedRoles.set(connection, role);
  return role;
}

/** Queries a node's role. On a new connection, it also reads the run ID and checks that the node is not loading. */
export async function queryRole(connection: RespConnection, endpoint: NodeEndpoint): Promise<NodeRole> {
  const peeked = peekedRoles.get(connection);
  if (peeked && peekedRoles.delete(connection)) return peeked;
  try {
    const { fallbacks, verify } = endpoint;
    const known = instances.get(connection);
    const needsInstance = verify !== undefined || endpoint.isStandalone === true;
    const handshake = needsInstance ? [nodePingQuery, nodeInstanceQuery] : [nodePingQuery];
    const [reply, pong, info] = await fallbacks.run(connection, [nodeRoleQuery, ...(known ? [] : handshake)]);
    if (reply instanceof ReplyError) throw reply;
    const isDenied = reply === undefined || (endpoint.isStandalone === true && isInfoWithoutRole(reply));
    const role = isDenied ? await queryRoleByHello(connection, endpoint) : parseRole(reply);
    // Without this, the poll of a node that denies every query would send nothing, and miss a hang.
    if (known && endpoint.isStandalone && role?.detail === 'nothing')
      await fallbacks.run(connection, [nodePingQuery]);
    if (pong instanceof ReplyError && pong.code === 'LOADING') throw loadingError(endpoint);
    if (role === undefined) throw notANodeError(endpoint, Array.isArray(reply) && reply[0] !== 'sentinel');
    const instance = known ?? parseInstance(typeof info === 'string' ? info : '', connection.peer, now());
    instances.set(connection, instance);
    if (typeof info === 'string' && info.includes('dragonfly_version:')) dragonflyConnections.add(connection);
    if (!needsInstance) return role;
    verify?.({ ...role, instance });
    return { ...role, instance };
  } catch (error) {
    if (isSwitchmasterError(error)) throw error;
    if (isAuthError(error)) throw connection.login.rejectionError(error, ['ROLE']);
    // An error reply such as `-BUSY` may be transient. A malformed reply does not come from Redis.
    const code = error instanceof ReplyError ? 'MASTER_UNREACHABLE' : 'PROTOCOL_ERROR';
    const message = `ROLE failed on ${describeEndpoint(endpoint)}: ${connection.redact(error as Error)}`;
    const failure = new SwitchmasterError(code, message);
    throw error instanceof ReplyError && error.code === 'BUSY' ? markBusy(failure) : failure;
  }
}

/** Some managed services reply with only the heading of a section that they lack. */
function isInfoWithoutRole(reply: Reply): boolean {
  return typeof reply === 'string' && !reply.includes('role:');
}

/** The error to report when a node's role could not be queried. */
export function nodeFailure(cause: unknown, endpoint: NodeEndpoint): SwitchmasterError {
  const error = asSwitchmasterError(cause, 'MASTER_UNREACHABLE');
  const advice = adviceFor(error, endpoint);
  const failure = advice === undefined ? error : withAdvice(error, advice);
  if (isBusy(error)) markBusy(failure);
  if (hasReplied(endpoint)) reachedServerErrors.add(failure);
  return failure;
}

function adviceFor({ code }: SwitchmasterError, endpoint: NodeEndpoint): string | undefined {
  const replica = endpoint.knownOnlyFrom?.();
  if (replica)
    return `The configured node ${formatAddress(replica)} is a replica of this master. To read from that replica, set \`role: 'replica'\`. Writes need the primary endpoint, whose DNS record can lag behind a failover.`;
  if (code !== 'TIMED_OUT') return undefined;
  return endpoint.tls
    ? 'It may be overloaded with TLS handshakes. Check its CPU usage before you raise `commandTimeoutMs`.'
    : 'If it is only slow, raise `commandTimeoutMs`.';
}

export function foreignNodeError(endpoint: Endpoint): SwitchmasterError {
  const message = `The connection to ${describeEndpoint(endpoint)} reached the wrong server: its run ID is not the one that the sentinels report. Check for stale DNS records, a reused IP address, or a wrong \`mapAddress\`.`;
  return markTransient(new SwitchmasterError('MASTER_UNREACHABLE', message));
}

function loadingError(endpoint: Endpoint): SwitchmasterError {
  const message = toSentence(`${describeEndpoint(endpoint)} is loading its data`);
  return markTransient(new SwitchmasterError('MASTER_UNREACHABLE', message));
}

function notANodeError(endpoint: Endpoint, isUnknown = false): SwitchmasterError {
  const hint = endpoint.isStandalone ? '. Use a `redis+sentinel://` URL, or `sentinels`' : '';
  const problem = isUnknown
    ? 'replies to ROLE with neither master nor replica'
    : `is a sentinel, not a Redis node${hint}`;
  const message = toSentence(`${describeEndpoint(endpoint)} ${problem}`);
  return new SwitchmasterError('ROLE_MISMATCH', message);
}

/** Queries the role of a node that runs a long script, and therefore answers only `HELLO`. */
export async function queryBusyRole(connection: RespConnection, endpoint: Endpoint): Promise<NodeRole> {
  const role = await queryRoleByHello(connection, endpoint);
  if (role === undefined) throw notANodeError(endpoint);
  return role;
}

async function queryRoleByHello(
  connection: RespConnection,
  { fallbacks }: Endpoint,
): Promise<NodeRole | undefined> {
  const [hello] = await fallbacks.run(connection, [nodeHelloQuery]);
  if (hello instanceof ReplyError) throw hello;
  return parseHello(hello);
}
