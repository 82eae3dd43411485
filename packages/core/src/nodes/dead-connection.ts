import { after } from '../clock.ts';
import { isSilence } from '../errors.ts';
import type { NodeRole } from '../topology/replies/node-role.ts';
import type { RespConnection } from '../wire/resp-connection.ts';
import type { Endpoint } from '../wire/dial.ts';
import { GiveUpError, linkSignals } from '../waiters.ts';
import { queryRole, openNode, type NodeEndpoint } from './node.ts';

/** A node's role, and whether the existing connection turned out to be dead. */
export interface RoleCheck {
  readonly role: NodeRole;
  readonly isDead: boolean;
}

/**
 * Queries the role. If the reply is slow, the query is repeated on a new connection. If only that one gets a reply,
 * the node is healthy and the existing connection was silently dropped.
 */
export async function checkRoleOrDeadSocket(
  connection: RespConnection,
  endpoint: Endpoint,
  signal: AbortSignal,
): Promise<RoleCheck> {
  // A second handshake would only add to a slow server's load. So the check waits for the poll whose timeout closes this socket.
  if (connection.outlastsTimeout) return { role: await queryRole(connection, endpoint), isDead: false };
  let isPending = true;
  const pending = queryRole(connection, endpoint).finally(() => {
    isPending = false;
  });
  const firstResult = pending.then((role) => ({ role, isDead: false }));
  const isSlow = halfTimeout(endpoint, pending);
  const secondResult = isSlow.then(async (): Promise<RoleCheck> => {
    const role = await queryOnNewConnection(endpoint, signal, pending);
    // If the first query has settled in the meantime, its result takes precedence.
    return isPending ? { role, isDead: true } : await firstResult;
  });
  // If the new connection fails, wait for the existing one, whose query has a timeout.
  return await Promise.race([firstResult, secondResult.catch(() => firstResult)]);
}

/**
 * Without Sentinel, `select` queries the role on each connection before it returns one, and a silent one never gets past
 * it. So the last attempt on a kept socket is checked first.
 */
export function withCheckBeforeSelect(
  endpoint: NodeEndpoint,
  signal: AbortSignal,
  onDead: () => void,
): NodeEndpoint {
  const { select } = endpoint;
  const openAndCheck = async (open: () => Promise<RespConnection>): Promise<RespConnection> => {
    const connection = await open();
    if (!connection.hasStoppedReplying || connection.outlastsTimeout) return connection;
    // After an error, the query of `select` reports it.
    const check = await checkRoleOrDeadSocket(connection, endpoint, signal).catch(() => undefined);
    if (!check?.isDead) return connection;
    connection.destroy();
    onDead();
    return await open();
  };
  return select ? { ...endpoint, select: (open) => select(() => openAndCheck(open)) } : endpoint;
}

/** Resolves after half of the command timeout, unless `pending` settles first. */
function halfTimeout({ commandTimeoutMs }: Endpoint, pending: Promise<unknown>): Promise<void> {
  return new Promise((resolve) => {
    const cancel = after(commandTimeoutMs / 2, resolve);
    pending.then(cancel, cancel);
  });
}

/** Queries twice: by the second reply, the node has also processed any query that it received on the old connection. */
async function queryOnNewConnection(
  endpoint: Endpoint,
  closing: AbortSignal,
  firstQuery: Promise<unknown>,
): Promise<NodeRole> {
  const needless = new AbortController();
  const { signal, unlink } = linkSignals(closing, needless.signal);
  // If the old connection times out, the next poll continues on the new one.
  if (endpoint.tls)
    firstQuery.then(
      () => needless.abort(),
      (error: unknown) => needless.abort(isSilence(error as Error) ? new GiveUpError() : undefined),
    );
  let fresh: RespConnection | undefined;
  try {
    fresh = await openNode(endpoint, signal);
    await queryRole(fresh, endpoint);
    return await queryRole(fresh, endpoint);
  } finally {
    fresh?.destroy();
    unlink();
  }
}
