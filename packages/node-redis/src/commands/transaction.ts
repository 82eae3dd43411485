import { debug } from '@switchmaster/core/internal';
import { infoOf, type Args, type Guard } from './calls.ts';
import { QueuedCommand, type BatchCounter } from './queued-command.ts';

/** The connection for which a command was last enqueued, as a number that increases when a connection closes. */
export interface Placement {
  connection: number | undefined;
}

const noConnection = -1;

export interface TransactionOwner extends BatchCounter {
  readonly connection: number;
  isOrdinaryError(error: unknown): boolean;
  /** Sends `DISCARD` ahead of all queued commands. */
  discard(): void;
  /** Called when `isRejected` of a transaction becomes true. */
  scheduleExpiry(): void;
}

/**
 * A transaction that the application sends command by command. Once its connection is lost, or
 * one of its commands has timed out, `PING` is sent in place of the others, and `DISCARD` in place of `EXEC`. An aborted
 * transaction never stays open on the server, where it would answer all later commands with `QUEUED`.
 */
export class Transaction {
  /** Whether the application has issued anything after `MULTI`. */
  hasCommands = false;
  /** Whether it has continued after the `execute()` of a pool that sent `MULTI`. */
  spansUses = false;
  /** Whether it is aborted, and the application has had a rejection for that. */
  isRejected = false;
  readonly #owner: TransactionOwner;
  readonly #watches: readonly Placement[];
  readonly #multi: Placement = { connection: undefined };
  /** Its commands without a reply, other than `#end`. */
  readonly #pending = new Set<QueuedCommand>();
  /** `MULTI` and the command that ends the transaction, as they were last enqueued. */
  #start: QueuedCommand | undefined;
  #end: QueuedCommand | undefined;
  #endsWithExec = false;

  constructor(owner: TransactionOwner, watches: readonly Placement[]) {
    this.#owner = owner;
    this.#watches = watches;
  }

  get isAborted(): boolean {
    return this.isRejected || isLost(this.#multi, this.#owner);
  }

  /** `onRefused` is called if there is no transaction after all, and the application knows that. */
  guardMulti(onRefused: () => void): Guard {
    return {
      prepare: (args) => {
        this.#multi.connection = this.#owner.connection;
        this.#start = this.#enqueue(args);
        return this.#start.args;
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
    let command: QueuedCommand | undefined;
    return {
      prepare: (args) => (command = this.#enqueue(args)).args,
      finish: async (reply) => {
        try {
          const value = await reply;
          if (!this.isAborted || String(value) !== 'PONG') return value;
        } catch (error) {
          this.#fail(error);
        } finally {
          if (command) this.#pending.delete(command);
        }
        this.#abort();
        throw abortedError();
      },
    };
  }

  /** After a lost `WATCH`, the reply is null, as if a key had changed. */
  guardExec(): Guard {
    const end = this.guardEnd();
    return {
      prepare: (args) => {
        const mayRun = !this.isAborted && !this.#watches.some((watch) => isLost(watch, this.#owner));
        return end.prepare(mayRun ? args : ['DISCARD']);
      },
      finish: async (reply) => {
        const value = await end.finish(reply);
        if (Array.isArray(value) || value === null) return value as unknown;
        if (this.isAborted) throw abortedError();
        debug?.('node-redis: skip EXEC: its WATCH was lost with the connection');
        return null;
      },
    };
  }

  /** For `DISCARD`, `RESET` and `QUIT`. */
  guardEnd(): Guard {
    this.hasCommands = true;
    return {
      prepare: (args) => {
        this.#endsWithExec = infoOf(args).kind === 'exec';
        this.#end = new QueuedCommand(args, this.#owner);
        return this.#end.args;
      },
      finish: (reply) =>
        reply.catch((error: unknown) =>
          this.isAborted && /DISCARD without MULTI/i.test(String(error)) ? 'OK' : this.#fail(error),
        ),
    };
  }

  #enqueue(args: Args): QueuedCommand {
    const command = new QueuedCommand(this.isAborted ? ['PING'] : args, this.#owner);
    this.#pending.add(command);
    return command;
  }

  #fail(error: unknown): never {
    if (!this.#owner.isOrdinaryError(error)) this.#abort();
    throw error;
  }

  #abort(): void {
    if (this.isRejected) return;
    const isOpenOnServer = !this.isAborted && this.#start?.isWritten && !this.#end?.isWritten;
    this.isRejected = true;
    for (const command of this.#pending) command.replaceWith('PING');
    if (this.#endsWithExec) this.#end?.replaceWith('DISCARD');
    this.#owner.scheduleExpiry();
    if (!isOpenOnServer) return;
    this.#owner.discard();
    // `DISCARD` also ends `WATCH`, on which the application may still rely if it begins again with `MULTI`.
    for (const watch of this.#watches) watch.connection = noConnection;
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
  debug?.('node-redis: reject a command: its transaction was interrupted');
  return new Error(
    'EXECABORT Transaction discarded because its connection was lost or one of its commands was not sent. ' +
      'Commands are rejected until EXEC or DISCARD, or for a few seconds.',
  );
}
