import { now } from '../clock.ts';
import { commandName, isUnsupportedOrDenied, type Command } from './command.ts';
import type { Reply, ReplyError } from './resp/reply.ts';

/** A question to a server, such as for its role. */
export interface Query {
  /** The commands that answer it, the best first. */
  readonly variants: readonly [Command, ...Command[]];
  /** What is worse without an answer. `undefined`: the question has to be answered. */
  readonly degradation?: string;
}

/** A question for which the server refuses every command. */
export interface Restriction {
  readonly server: 'sentinel' | 'node';
  /** The best command for it, such as `SENTINEL MASTER`. */
  readonly command: string;
  /** The rule of an ACL that allows the command. `undefined`: the server does not know the command. */
  readonly right: string | undefined;
  /** Names the server and the command, what is worse without it, and the cure. */
  readonly message: string;
}

/** The part of a connection that questions need. */
interface QueryConnection {
  requestAll(commands: readonly Command[]): Promise<Reply[]>;
  restriction(query: Query, reply: ReplyError): Restriction;
}

/**
 * How long a refused command is not tried again. A server may log each refusal, and the right may be granted
 * meanwhile.
 */
const retryDeniedAfterMs = 60_000;

/** Knows which commands one server refuses, and asks with others. */
export class CommandFallbacks {
  readonly #onRestriction: (restriction: Restriction) => void;
  /** When the server last refused each command, by its name. */
  readonly #deniedAt = new Map<string, number>();

  /** `tell` is called for each question for which the server refuses every command. */
  constructor(onRestriction: (restriction: Restriction) => void = () => {}) {
    this.#onRestriction = onRestriction;
  }

  /**
   * Asks all questions in one write, and repeats refused ones with the next command. `undefined` stands for a
   * question without an answer. A temporary error is an answer.
   */
  async run(connection: QueryConnection, queries: readonly Query[]): Promise<(Reply | undefined)[]> {
    const results: (Reply | undefined)[] = queries.map(() => undefined);
    for (let open = [...queries.keys()]; open.length > 0;) {
      const asked = open.flatMap((index) => {
        const query = queries[index];
        const command = query && this.commandFor(query);
        return command ? [{ index, question: query, command }] : [];
      });
      const replies = asked.length > 0 ? await connection.requestAll(asked.map((one) => one.command)) : [];
      open = [];
      for (const [at, { index, question: query, command }] of asked.entries()) {
        const reply = replies[at];
        if (query.degradation === undefined || !isUnsupportedOrDenied(reply)) results[index] = reply;
        else {
          this.markDenied(connection, query, command, reply);
          open.push(index);
        }
      }
    }
    return results;
  }

  /** The command to ask with. `undefined`: the server has refused all of them. */
  commandFor({ variants }: Query): Command | undefined {
    const since = now() - retryDeniedAfterMs;
    return variants.find((command) => (this.#deniedAt.get(commandName(command)) ?? -Infinity) < since);
  }

  markDenied(connection: QueryConnection, query: Query, command: Command, reply: ReplyError): void {
    this.#deniedAt.set(commandName(command), now());
    if (!this.commandFor(query)) this.#onRestriction(connection.restriction(query, reply));
  }
}
