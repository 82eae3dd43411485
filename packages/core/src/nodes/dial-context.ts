import type { Socket } from 'node:net';
import { formatAddress, type NodeAddress } from '../address.ts';
import { asSwitchmasterError, SwitchmasterError } from '../errors.ts';
import type { ReadCandidates } from '../topology/replicas.ts';
import type { NodeRole } from '../topology/node-role.ts';
import type { Connection } from '../wire/connection.ts';
import type { Endpoint } from '../wire/dial.ts';
import { queryRole, openNode } from './node.ts';

export type ConnectRole = 'master' | 'replica';

/** The part of a resolver that connecting needs. */
export interface DialContext {
  /** Fires when the resolver is closed. */
  readonly closing: AbortSignal;
  /** Waits until traffic may go to the master. */
  master(signal: AbortSignal): Promise<NodeAddress>;
  /** See `topology/dial-target.ts` for both. */
  nodeToTry(): NodeAddress | undefined;
  noMasterError(): SwitchmasterError | undefined;
  /** Calls `look` after each judgement, until it returns a value. */
  wait<T>(check: () => T | undefined, signal: AbortSignal): Promise<T>;
  /** The master, if traffic may go there now. Throws if waiting for it is pointless. */
  writableMaster(): NodeAddress | undefined;
  /** Whether this node is still the master, and traffic flows. */
  isWritable(address: NodeAddress): boolean;
  readCandidates(): ReadCandidates;
  endpoint(address: NodeAddress): Endpoint;
  /** Tells the resolver of a socket that a client gets. */
  trackSocket(socket: Socket, role: ConnectRole): void;
  suspect(address: NodeAddress): void;
  /** See `explain()` of `topology/diagnosis.ts`. */
  explain(address: NodeAddress, error: SwitchmasterError): SwitchmasterError;
  /** Tells the resolver the role that a node has just reported. */
  recordRole(address: NodeAddress, role: NodeRole): void;
  diagnose(): SwitchmasterError;
}

/** A fresh connection, and the role that its node has just reported. */
export interface DialSuccess {
  readonly connection: Connection;
  readonly address: NodeAddress;
  readonly role: NodeRole;
}

/** There is no node to connect to yet. */
export interface DialFailure {
  readonly connection?: undefined;
  /** The error of the attempt, if it failed. */
  readonly error?: SwitchmasterError;
}

/** Dials a node and asks for its role. */
export async function dialAndCheckRole(
  context: DialContext,
  address: NodeAddress,
  signal: AbortSignal,
): Promise<DialSuccess | DialFailure> {
  const endpoint = context.endpoint(address);
  let connection: Connection | undefined;
  try {
    connection = await openNode(endpoint, signal);
    return { connection, address, role: await queryRole(connection, endpoint) };
  } catch (error) {
    connection?.destroy();
    return { error: asSwitchmasterError(error, 'MASTER_UNREACHABLE') };
  }
}

/** Dials the master. If the node is no master, the resolver asks it again as well. */
export async function dialMaster(
  context: DialContext,
  address: NodeAddress,
  signal: AbortSignal,
): Promise<DialSuccess | DialFailure> {
  const result = await dialAndCheckRole(context, address, signal);
  if (result.connection && !context.isWritable(address)) context.recordRole(address, result.role);
  if (result.connection && result.role.kind === 'master') {
    if (context.isWritable(address)) return result;
    result.connection.destroy();
    return {};
  }
  result.connection?.destroy();
  if (!signal.aborted) context.suspect(address);
  return result.connection ? { error: roleMismatchError(address) } : result;
}

function roleMismatchError(address: NodeAddress): SwitchmasterError {
  return new SwitchmasterError('ROLE_MISMATCH', `Node ${formatAddress(address)} is a replica, not a master.`);
}
