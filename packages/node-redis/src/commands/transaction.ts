import type { Args, Guard } from './calls.ts';

/** The connection for which a command was last enqueued, as a number that increases when a connection closes. */
export interface Placement {
  connection: number | undefined;
}

export interface TransactionOwner {
  readonly connection: number;
  isOrdinaryError(error: unknown): boolean;
}

/**
 * A transaction that the application sends command by command. It runs whole or not at all: once its connection is lost, or
 * one of its commands has timed out, `PING` is sent in place of the others, and `DISCARD` in place of `EXEC`.
 */
export class Transaction {
  /** Whether the application has issued anything after `MULTI`. */
  hasCommands = false;
  /** Whether it has continued after the `execute()` of a pool that sent `MULTI`. */
  spansUses = false;
  readonly #owner: TransactionOwner;
  readonly #watches: readonly Placement[];
  readonly #multi: Placement = { connection: undefined };
  /** The arguments in node-redis' queue, with their replacements. node-redis reads them only when it writes the command. */
  readonly #enqueued = new Map<unknown[], string>();
  #isIncomplete = false;

  constructor(owner: TransactionOwner, watches: readonly Placement[]) {
    this.#owner = owner;
    this.#watches = watches;
  }

  get isAborted(): boolean {
    return this.#isIncomplete || isLost(this.#multi, this.#owner);
  }

  /** `onRefused` is called if there is no transaction after all, and the application knows that. */
  guardMulti(onRefused: () => void): Guard {
    return {
      prepare: (args) => {
        this.#multi.connection = this.#owner.connection;
        return this.#enqueue(args, 'PING');
      },
      finish: (reply) =>
        reply.then(rejectPong, (error: unknown) => {
          if (!this.hasCommands || this.#owner.isOrdinaryError(error)) onRefused();
          return this.#fail(error);
        }),
    };
  }

  guardCommand(): Guard {
    this.hasCommands = true;
    return {
      prepare: (args) => this.#enqueue(args, 'PING'),
      finish: (reply) =>
        reply.then(
          (value) => (this.isAborted ? rejectPong(value) : value),
          (error: unknown) => this.#fail(error),
        ),
    };
  }

  /** After a lost `WATCH`, the reply is null, as if a key had changed. */
  guardExec(): Guard {
    this.hasCommands = true;
    return {
      prepare: (args) =>
        this.#watches.some((watch) => isLost(watch, this.#owner))
          ? ['DISCARD']
          : this.#enqueue(args, 'DISCARD'),
      finish: async (reply) => {
        const value = await this.#allowMissingMulti(reply);
        if (Array.isArray(value) || value === null) return value as unknown;
        if (this.isAborted) throw abortedError();
        return null;
      },
    };
  }

  guardDiscard(): Guard {
    this.hasCommands = true;
    return { prepare: (args) => args, finish: (reply) => this.#allowMissingMulti(reply) };
  }

  #enqueue(args: Args, replacement: string): Args {
    if (this.isAborted) return [replacement];
    const copy = [...args];
    this.#enqueued.set(copy, replacement);
    return copy;
  }

  #fail(error: unknown): never {
    if (this.#owner.isOrdinaryError(error)) throw error;
    this.#isIncomplete = true;
    for (const [args, replacement] of this.#enqueued) args.splice(0, Infinity, replacement);
    this.#enqueued.clear();
    throw error;
  }

  #allowMissingMulti(reply: Promise<unknown>): Promise<unknown> {
    return reply.catch((error: unknown) => {
      if (this.isAborted && /DISCARD without MULTI/i.test(String(error))) return 'OK';
      throw error;
    });
  }
}

export function isLost({ connection }: Placement, owner: Pick<TransactionOwner, 'connection'>): boolean {
  return connection !== undefined && connection !== owner.connection;
}

function rejectPong(reply: unknown): unknown {
  if (String(reply) === 'PONG') throw abortedError();
  return reply;
}

function abortedError(): Error {
  return new Error(
    'EXECABORT Transaction discarded because its connection was lost or one of its commands was not sent. ' +
      'Commands are rejected until EXEC or DISCARD.',
  );
}
