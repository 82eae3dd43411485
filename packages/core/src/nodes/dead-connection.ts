import { after } from '../clock.ts';
import type { NodeRole } from '../judgement/node-role.ts';
import type { Connection } from '../wire/connection.ts';
import type { Endpoint } from '../wire/dial.ts';
import { askRole, openNode } from './node.ts';

/** A node's role, and whether the old connection turned out to be dead. */
export interface DoubtedRole {
  readonly role: NodeRole;
  readonly isDead: boolean;
}

/**
 * Asks for the role. If the answer is late, a fresh connection asks twice. If only the fresh one is answered, the
 * node is well and the old connection is dead. A node that hangs answers neither.
 */
export async function askDoubting(
  connection: Connection,
  endpoint: Endpoint,
  signal: AbortSignal,
): Promise<DoubtedRole> {
  let isLate = true;
  const asked = askRole(connection, endpoint).finally(() => {
    isLate = false;
  });
  const answer = asked.then((role) => ({ role, isDead: false }));
  const late = lateness(endpoint, asked);
  const second = late.then(async (): Promise<DoubtedRole> => {
    const role = await askAnew(endpoint, signal);
    // The first answer may have come meanwhile, even as an error: then it counts.
    return isLate ? { role, isDead: true } : await answer;
  });
  // If the fresh connection fails, the old one decides, since its question has a deadline.
  return await Promise.race([answer, second.catch(() => answer)]);
}

/** Resolves after half of the time for an answer, and never if the answer came. */
function lateness({ commandTimeoutMs }: Endpoint, asked: Promise<unknown>): Promise<void> {
  return new Promise((resolve) => {
    const cancel = after(commandTimeoutMs / 2, resolve);
    asked.then(cancel, cancel);
  });
}

/** Twice: when the second answer is here, the node has also handled the question on the old connection. */
async function askAnew(endpoint: Endpoint, signal: AbortSignal): Promise<NodeRole> {
  const fresh = await openNode(endpoint, signal);
  try {
    await askRole(fresh, endpoint);
    return await askRole(fresh, endpoint);
  } finally {
    fresh.destroy();
  }
}
