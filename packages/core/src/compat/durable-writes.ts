/* oxlint-disable typescript/no-deprecated -- Implements a deprecated export. */
import { SwitchmasterError } from '../errors.ts';
import type { Durability } from '../options/client.ts';
import { isWrite } from './commands.ts';

/**
 * What {@link DurableWrites} needs from a client.
 *
 * @deprecated Use `createFailoverStream()` with `durable`.
 */
export interface DurableClient {
  /** A different value for each connection. */
  readonly connection: unknown;
  /** Sends `WAIT` after all earlier commands. */
  wait(replicas: number, timeoutMs: number): Promise<unknown>;
}

/**
 * Acknowledges writes only once replicas have them. One `WAIT` follows the writes of each event-loop iteration, and
 * their replies are delayed until it returns.
 *
 * @deprecated Use `createFailoverStream()` with `durable`.
 */
export class DurableWrites {
  readonly #client: DurableClient;
  readonly #durability: Durability;
  readonly #onFirstWrite: () => void;
  #batch: WritingTurn | undefined;
  /** Between `MULTI` and `EXEC`, a `WAIT` would become part of the transaction. */
  #isInTransaction = false;

  /** `onFirstWrite` is called when a batch starts. Call {@link confirm} before the batch's commands are flushed. */
  constructor(client: DurableClient, durability: Durability, onFirstWrite: () => void) {
    this.#client = client;
    this.#durability = durability;
    this.#onFirstWrite = onFirstWrite;
  }

  /** Whether there were writes since the last {@link confirm}. */
  get areOpen(): boolean {
    return this.#batch !== undefined;
  }

  /**
   * Registers a command. Call it for every command, in order, with the lowercase command name. For a write, returns the
   * batch that must receive the reply. Returns `undefined` for a resent write, which belongs to its original batch.
   */
  given(name: string, isResent: boolean = false): WritingTurn | undefined {
    if (name === 'multi') this.#isInTransaction = true;
    else if (name === 'exec' || name === 'discard') this.#isInTransaction = false;
    if (this.#isInTransaction || isResent || !isWrite(name)) return undefined;
    if (!this.#batch) {
      this.#batch = new WritingTurn(this.#client, this.#durability);
      this.#onFirstWrite();
    }
    return this.#batch;
  }

  /** Sends a `WAIT` for the writes since the last one, and resolves when it returns. */
  async confirm(): Promise<void> {
    const batch = this.#batch;
    this.#batch = undefined;
    await batch?.confirm();
  }
}

/** A write that the master has run, and its caller's callbacks. */
interface PendingWrite {
  readonly connection: unknown;
  readonly name: string;
  readonly reply: unknown;
  readonly resolve: (reply: never) => void;
  readonly reject: (error: Error) => void;
}

/** How many replicas a `WAIT` counted, and on which connection. */
interface Outcome {
  readonly connection: unknown;
  readonly confirmed: number;
  readonly cause: unknown;
}

/**
 * The writes of one event-loop iteration.
 *
 * @deprecated Use `createFailoverStream()` with `durable`.
 */
export class WritingTurn {
  readonly #client: DurableClient;
  readonly #durability: Durability;
  readonly #writes: PendingWrite[] = [];
  /** Set when `WAIT` returns. */
  #outcome: Outcome | undefined;

  constructor(client: DurableClient, durability: Durability) {
    this.#client = client;
    this.#durability = durability;
  }

  /** Call this with the master's reply to a write. Calls `resolve` once replicas have the write, and otherwise `reject`. */
  answered<Reply>(
    name: string,
    reply: Reply,
    resolve: (reply: Reply) => void,
    reject: (error: Error) => void,
  ): void {
    const write: PendingWrite = { connection: this.#client.connection, name, reply, resolve, reject };
    if (this.#outcome) this.#settle(write, this.#outcome);
    else this.#writes.push(write);
  }

  /** The promise form of {@link answered}. */
  confirmed<Reply>(name: string, reply: Promise<Reply>): Promise<Reply> {
    return new Promise((resolve, reject) => {
      reply.then((value) => this.answered<Reply>(name, value, resolve, reject), reject);
    });
  }

  async confirm(): Promise<void> {
    const { replicas, timeoutMs } = this.#durability;
    const reply = this.#client.wait(replicas, Math.ceil(timeoutMs));
    const [confirmed, cause] = await reply.then(
      (count) => [Number(count)] as const,
      (error: unknown) => [0, error] as const,
    );
    const outcome = { connection: this.#client.connection, confirmed, cause };
    this.#outcome = outcome;
    for (const write of this.#writes) this.#settle(write, outcome);
  }

  #settle(write: PendingWrite, { connection, confirmed, cause }: Outcome): void {
    const { replicas, timeoutMs } = this.#durability;
    // WAIT on a different connection, possibly to a different master, does not cover this write.
    const isSameConnection = write.connection === connection;
    if (isSameConnection && confirmed >= replicas) return write.resolve(write.reply as never);
    const reason = isSameConnection
      ? `${confirmed} of ${replicas} replicas confirmed it within ${timeoutMs} ms. Check the replicas and the \`durable\` option`
      : 'the connection was lost before a replica confirmed it';
    write.reject(inDoubt(write.name, reason, cause));
  }
}

function inDoubt(name: string, reason: string, cause: unknown): SwitchmasterError {
  const message = `The master ran ${name.toUpperCase()}, but a failover may lose it: ${reason}.`;
  return new SwitchmasterError('IN_DOUBT', message, cause === undefined ? undefined : { cause });
}
