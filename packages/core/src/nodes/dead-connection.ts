import { after } from '../clock.ts';
import type { NodeRole } from '../topology/node-role.ts';
import type { Connection } from '../wire/connection.ts';
import type { Endpoint } from '../wire/dial.ts';
import { queryRole, openNode } from './node.ts';

/** A node's role, and whether the old connection turned out to be dead. */
export interface RoleCheck {
  readonly role: NodeRole;
  readonly isDead: boolean;
}

/**
 * Asks for the role. If the answer is late, a fresh connection asks twice. If only the fresh one is answered, the
 * node is well and the old connection is dead. A node that hangs answers neither.
 */
export async function checkRoleOrDeadSocket(
  connection: Connection,
  endpoint: Endpoint,
  signal: AbortSignal,
): Promise<RoleCheck> {
  let isPending = true;
  const pending = queryRole(connection, endpoint).finally(() => {
    isPending = false;
  });
  const answer = pending.then((role) => ({ role, isDead: false }));
  const late = halfTimeout(endpoint, pending);
  const second = late.then(async (): Promise<RoleCheck> => {
    const role = await queryOnNewConnection(endpoint, signal);
    // The first answer may have come meanwhile, even as an error: then it counts.
    return isPending ? { role, isDead: true } : await answer;
  });
  // If the fresh connection fails, the old one decides, since its question has a deadline.
  return await Promise.race([answer, second.catch(() => answer)]);
}

/** Resolves after half of the time for an answer, and never if the answer came. */
function halfTimeout({ commandTimeoutMs }: Endpoint, pending: Promise<unknown>): Promise<void> {
  return new Promise((resolve) => {
    const cancel = after(commandTimeoutMs / 2, resolve);
    pending.then(cancel, cancel);
  });
}

/** Twice: when the second answer is here, the node has also handled the question on the old connection. */
async function queryOnNewConnection(endpoint: Endpoint, signal: AbortSignal): Promise<NodeRole> {
  const fresh = await openNode(endpoint, signal);
  try {
    await queryRole(fresh, endpoint);
    return await queryRole(fresh, endpoint);
  } finally {
    fresh.destroy();
  }
}
