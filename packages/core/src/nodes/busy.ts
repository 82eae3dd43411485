import { addressKey, type NodeAddress } from '../address.ts';
import type { Topology } from '../topology/state/topology.ts';

const busyErrors = new WeakSet<Error>();

/** Marks the error of a node that replied `BUSY`, because it runs a long script. */
export function markBusy<Failure extends Error>(error: Failure): Failure {
  busyErrors.add(error);
  return error;
}

export function isBusy(error: Error | undefined): boolean {
  return error !== undefined && busyErrors.has(error);
}

/** The master, if only a script keeps it from being verified. A new client must reach it to send `SCRIPT KILL`. */
export function busyMaster({ master, hold, roles }: Topology): NodeAddress | undefined {
  const role = master && roles.get(addressKey(master));
  return !hold && role?.kind === 'unreachable' && isBusy(role.error) ? master : undefined;
}
