/* oxlint-disable typescript/no-deprecated -- Implements a deprecated export. */
import type { RecentWrites } from '../connection/recent-writes.ts';
import { isRead } from './commands.ts';

/** From `WATCH` or `MULTI` until the transaction ends, all commands must use the same connection to the master. */
const transactionStarts: ReadonlySet<string> = new Set(['watch', 'multi']);
const transactionEnds: ReadonlySet<string> = new Set(['unwatch', 'exec', 'discard']);

/**
 * Routes reads to a replica, except when that could miss a recent write or break a transaction.
 *
 * @deprecated Use `createFailoverStream()` with `readReplicas`.
 */
export class ReadRoute {
  readonly #writes: RecentWrites;
  #isInTransaction = false;

  constructor(writes: RecentWrites) {
    this.#writes = writes;
  }

  /**
   * Returns whether the command should be sent to a replica. Call it for every command, in order, with the lowercase
   * command name, so that transactions are tracked.
   */
  leadsToReplica(name: string): boolean {
    if (transactionStarts.has(name)) this.#isInTransaction = true;
    else if (transactionEnds.has(name)) this.#isInTransaction = false;
    return !this.#isInTransaction && isRead(name) && !this.#writes.areRecent;
  }
}
