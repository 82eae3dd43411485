import { isTransient, type SwitchmasterError } from '../errors.ts';
import { peekRole } from '../nodes/node.ts';
import type { RespConnection } from '../wire/resp-connection.ts';
import type { Endpoint } from '../wire/dial.ts';

/** With random balancing over three nodes, one search in 400,000 misses the master. */
const maxConnections = 32;
/** For an address that has only ever led to one node. */
const maxConnectionsToOneNode = 10;

/**
 * Reaches the master through one address, which may be a load balancer that sends each connection to another node, as
 * a Kubernetes Service does. There, a replica's reply says nothing about the master, so the search connects again.
 * Nodes are told apart by run ID.
 */
export class MasterSearch {
  /** Whether one search has reached several nodes. */
  #isBalanced = false;
  /** Whether the last search failed. Until a master replies, each further one opens only one connection. */
  #hasFailed = false;
  #hasFoundMaster = false;
  /** The run ID of the master in use, which is preferred if another node reports the role `master` too. */
  readonly #inUse: () => string | undefined;
  /** The last such run ID for which a search has found a replica, or nothing. */
  #missing: string | undefined;

  constructor(inUse: () => string | undefined) {
    this.#inUse = inUse;
  }

  /** Whether the address balances over a group that includes the master, so that it will lead to the next one too. */
  get coversMaster(): boolean {
    return this.#isBalanced && this.#hasFoundMaster;
  }

  /** Returns a connection to the master or, if there is none or `isWanted()` turns false, to any node. */
  async run(
    endpoint: Endpoint,
    open: () => Promise<RespConnection>,
    isWanted: () => boolean,
  ): Promise<RespConnection> {
    const runIds = new Set<string>();
    for (let count = 1; ; count++) {
      const connection = await open();
      const { role, runId } = await identify(connection, endpoint);
      if (role === undefined || (role === 'loading' && !this.#isBalanced)) return connection;
      if (runId !== undefined && runIds.add(runId).size > 1) this.#isBalanced = true;
      const isLast = count >= (runId && !this.#isBalanced ? maxConnectionsToOneNode : maxConnections);
      const inUse = this.#inUse();
      if (isLast || runId === inUse) this.#missing = role === 'master' && runId === inUse ? undefined : inUse;
      const isOther = this.#isBalanced && runId !== (inUse ?? runId) && inUse !== this.#missing;
      if (role === 'master' && !isOther) return this.#accept(connection);
      this.#hasFailed ||= isLast;
      if (this.#hasFailed || !isWanted()) return connection;
      connection.destroy();
    }
  }

  #accept(connection: RespConnection): RespConnection {
    this.#hasFailed = false;
    this.#hasFoundMaster = true;
    return connection;
  }
}

/** After any other error, the caller's own query reports it. */
function identify(
  connection: RespConnection,
  endpoint: Endpoint,
): Promise<{ role?: 'master' | 'replica' | 'loading'; runId?: string | undefined }> {
  return peekRole(connection, endpoint).then(
    ({ kind, instance }) => ({ role: kind, runId: instance?.runId }),
    (error: unknown) =>
      !connection.isClosed && isTransient(error as SwitchmasterError) ? { role: 'loading' } : {},
  );
}
