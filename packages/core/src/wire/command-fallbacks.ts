import type { Query, Restriction } from '../auth/permissions.ts';
import { now } from '../clock.ts';
import { commandName, isUnsupportedOrDenied, type Command } from './command.ts';
import { ReplyError, type Reply } from './resp/reply.ts';

interface QueryConnection {
  requestAll(commands: readonly Command[]): Promise<Reply[]>;
  restriction(query: Query, reply: ReplyError): Restriction;
}

/**
 * How long to wait before retrying a denied command. Servers log each denial, but the permission may be granted later.
 */
const retryDeniedAfterMs = 60_000;

/** Remembers which commands a server denies or does not support, and runs queries with their alternatives. */
export class CommandFallbacks {
  readonly #onRestriction: (restriction: Restriction) => void;
  /** Keyed by command name. */
  readonly #deniedAt = new Map<string, number>();

  /** `onRestriction` is called when the last alternative of a query is denied. */
  constructor(onRestriction: (restriction: Restriction) => void = () => {}) {
    this.#onRestriction = onRestriction;
  }

  /**
   * Runs all queries in one write, and retries denied ones with their next alternative. The result is `undefined` for a
   * query with no alternative left. Transient errors are returned as results.
   */
  async run(connection: QueryConnection, queries: readonly Query[]): Promise<(Reply | undefined)[]> {
    const results: (Reply | undefined)[] = queries.map(() => undefined);
    for (let remaining = [...queries.keys()]; remaining.length > 0;) {
      const batch = remaining.flatMap((index) => {
        const query = queries[index];
        const command = query && this.commandFor(query);
        return command ? [{ index, query, command }] : [];
      });
      const replies = batch.length > 0 ? await connection.requestAll(batch.map((one) => one.command)) : [];
      remaining = [];
      for (const [at, { index, query, command }] of batch.entries()) {
        const reply = replies[at];
        const isDenied = reply instanceof ReplyError && isUnsupportedOrDenied(reply);
        if (query.degradation === undefined || !isDenied) results[index] = reply;
        else {
          this.markDenied(connection, query, command, reply);
          remaining.push(index);
        }
      }
    }
    return results;
  }

  /** The best command that has not been denied recently, if any. */
  commandFor({ variants }: Query): Command | undefined {
    const since = now() - retryDeniedAfterMs;
    return variants.find((command) => (this.#deniedAt.get(commandName(command)) ?? -Infinity) < since);
  }

  markDenied(connection: QueryConnection, query: Query, command: Command, reply: ReplyError): void {
    this.#deniedAt.set(commandName(command), now());
    if (!this.commandFor(query)) this.#onRestriction(connection.restriction(query, reply));
  }
}
