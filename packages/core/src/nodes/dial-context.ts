import { isIP, type Socket } from 'node:net';
import { formatAddress, sameAddress, type NodeAddress } from '../address.ts';
import { SwitchmasterError } from '../errors.ts';
import type { ReadCandidates } from '../topology/replicas/replicas.ts';
import type { Fitness } from '../topology/replicas/replica-fitness.ts';
import type { NodeRole } from '../topology/replies/node-role.ts';
import type { RespConnection } from '../wire/resp-connection.ts';
import { isBusy } from './busy.ts';
import type { ServerProcess } from './client-sockets.ts';
import { nodeFailure, queryRole, queryBusyRole, openNodeForQuery, type NodeEndpoint } from './node.ts';

/** The kind of node to connect to. */
export type ConnectRole = 'master' | 'replica';

/** What `connect()` needs from the resolver. */
export interface DialContext {
  /** Aborted when the resolver is closed. */
  readonly closing: AbortSignal;
  /** Waits until the master is verified or busy, and traffic is not held. For a reader, see also `masterToSkip()`. */
  master(signal: AbortSignal): Promise<NodeAddress>;
  /** See `topology/reporting/dial-target.ts` for this method and the next. */
  nodeToTry(): NodeAddress | undefined;
  noMasterError(): SwitchmasterError | undefined;
  /** Calls `check` after each topology update, until it returns a value. */
  wait<T>(check: () => T | undefined, signal: AbortSignal): Promise<T>;
  /** The master, if it is verified and no hold applies to this client. Throws on a fatal configuration error. */
  usableMaster(): NodeAddress | undefined;
  /** Whether this node is that master. */
  isUsable(address: NodeAddress): boolean;
  /** See `busy.ts`. */
  busyMaster(): NodeAddress | undefined;
  readCandidates(): ReadCandidates;
  fitnessOf(node: Pick<DialSuccess, 'address' | 'role'>): Fitness;
  endpoint(address: NodeAddress): NodeEndpoint;
  /** See `spare-connections.ts`. */
  takeSpare(address: NodeAddress, signal: AbortSignal): Promise<DialSuccess | undefined>;
  /** Closes the connections to a slow node that are kept for the next attempt. */
  discardAttempts(address: NodeAddress): void;
  /** Registers a socket that is handed to a client. */
  trackSocket(socket: Socket, server: ServerProcess): void;
  untrackSocket(socket: Socket): void;
  suspect(address: NodeAddress): void;
  /** See `explain()` of `topology/reporting/diagnosis.ts`. */
  explain(address: NodeAddress, error: SwitchmasterError): SwitchmasterError;
  /** Adds a node's reply to the topology. */
  recordRole(address: NodeAddress, role: NodeRole): void;
  diagnose(): SwitchmasterError;
}

/** A new connection, and the role that its node reported. */
export interface DialSuccess {
  readonly connection: RespConnection;
  readonly endpoint: NodeEndpoint;
  readonly address: NodeAddress;
  readonly role: NodeRole;
}

/** A failed attempt. Without `error`, there was no suitable node. */
export interface DialFailure {
  readonly connection?: undefined;
  readonly error?: SwitchmasterError;
}

/** The node did nothing wrong, but traffic is held or has moved. */
const tryAgain: DialFailure = {};

export async function dialAndCheckRole(
  context: DialContext,
  address: NodeAddress,
  signal: AbortSignal,
  query: typeof queryRole = queryRole,
): Promise<DialSuccess | DialFailure> {
  const known = context.endpoint(address);
  let endpoint = known;
  let connection: RespConnection | undefined;
  try {
    if (known.resolve) endpoint = { ...known, ...(await known.resolve(signal)) };
    connection = await openNodeForQuery(endpoint, signal);
    const role = await query(connection, endpoint);
    // The query sends nothing if the node has denied all of its commands.
    await connection.skipEarlierReplies();
    // A replica is known by the IP address that the connection has reached.
    const isListedByIp = known.resolve && role.kind === 'replica' && isIP(address.host);
    return { connection, endpoint, address: isListedByIp ? endpoint.address : address, role };
  } catch (error) {
    connection?.destroy();
    return { error: nodeFailure(error, endpoint) };
  }
}

/** Connects to the master. If that fails, the resolver checks the node again. */
export async function dialMaster(
  context: DialContext,
  address: NodeAddress,
  signal: AbortSignal,
  role: ConnectRole = 'master',
): Promise<DialSuccess | DialFailure> {
  const result =
    (await context.takeSpare(address, signal)) ?? (await dialAndCheckRole(context, address, signal));
  if (!result.connection) {
    if (isBusy(result.error)) return (await dialBusyMaster(context, address, signal)) ?? result;
    if (!signal.aborted) context.suspect(address);
    if (!sameAddress(context.nodeToTry() ?? address, address)) context.discardAttempts(address);
    return result;
  }
  // This reply may be the one that verifies the master.
  if (!context.isUsable(address)) context.recordRole(address, result.role);
  const isMaster = result.role.kind === 'master';
  if (isMaster && context.isUsable(address)) return result;
  if (isMaster) {
    result.connection.release();
    return tryAgain;
  }
  // Without Sentinel, a reader endpoint can move on to a replica while the monitor stays on the master.
  const servesReads = result.endpoint.isStandalone && result.role.kind === 'replica' && result.role.linkUp;
  if (!signal.aborted) context.suspect(address);
  if (role === 'replica' && servesReads) return result;
  result.connection.destroy();
  return { error: roleMismatchError(address) };
}

/** The role is not recorded: it lacks the offset and the run ID, and the node accepts no writes yet. */
async function dialBusyMaster(
  context: DialContext,
  address: NodeAddress,
  signal: AbortSignal,
): Promise<DialSuccess | undefined> {
  const result = await dialAndCheckRole(context, address, signal, queryBusyRole);
  const busy = context.busyMaster();
  const isCurrent = context.isUsable(address) || (busy !== undefined && sameAddress(busy, address));
  if (result.connection && result.role.kind === 'master' && isCurrent) return result;
  result.connection?.destroy();
  if (!signal.aborted) context.suspect(address);
  return undefined;
}

function roleMismatchError(address: NodeAddress): SwitchmasterError {
  return new SwitchmasterError('ROLE_MISMATCH', `Node ${formatAddress(address)} is a replica, not a master.`);
}
