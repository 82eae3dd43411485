import { SwitchmasterError } from '../errors.ts';
import type { Durability } from '../options/client.ts';
import { isWrite } from './commands.ts';

/** The members of a client that this file uses. */
export interface DurableClient {
  /** A different value for each connection. */
  readonly connection: unknown;
  /** Sends `WAIT` behind all given commands. */
  wait(replicas: number, timeoutMs: number): Promise<unknown>;
}

/**
 * Has a client acknowledge its writes when replicas have them: one `WAIT` follows all writes of a turn of the event loop, and
 * their replies are kept until it is answered.
 *
 * @example
 * const writes = new DurableWrites(client, { replicas: 1, timeoutMs: 500 }, () => process.nextTick(() => writes.confirm()));
 * const turn = writes.track('set');
 * const reply = client.send(command);
 * return turn ? turn.confirmed('set', reply) : reply;
 */
export class DurableWrites {
  readonly #client: DurableClient;
  readonly #durability: Durability;
  readonly #begun: () => void;
  #turn: WaitBatch | undefined;
  /** Between `MULTI` and `EXEC` nothing is run, and `WAIT` would be part of the transaction. */
  #isQueueing = false;

  /** `begun` is called when a turn has its first write: {@link confirm} is to follow before anything of the turn is sent. */
  constructor(client: DurableClient, durability: Durability, begun: () => void) {
    this.#client = client;
    this.#durability = durability;
    this.#begun = begun;
  }

  /** Whether writes were given since the last {@link confirm}. */
  get areOpen(): boolean {
    return this.#turn !== undefined;
  }

  /**
   * To be called with the name of each command, in small letters and in the order in which they are given. For a
   * write it returns the turn, which must be told of the reply. A write that `isRepeated` has its turn already.
   */
  track(name: string, isRepeated: boolean = false): WaitBatch | undefined {
    if (name === 'multi') this.#isQueueing = true;
    else if (name === 'exec' || name === 'discard') this.#isQueueing = false;
    if (this.#isQueueing || isRepeated || !isWrite(name)) return undefined;
    if (!this.#turn) {
      this.#turn = new WaitBatch(this.#client, this.#durability);
      this.#begun();
    }
    return this.#turn;
  }

  /** Sends a `WAIT` for the writes that were given since the last one. Resolves when it is answered. */
  async confirm(): Promise<void> {
    const turn = this.#turn;
    this.#turn = undefined;
    await turn?.confirm();
  }
}

/** A write that the master has run, and the callbacks of its caller. */
interface Answered {
  readonly connection: unknown;
  readonly name: string;
  readonly reply: unknown;
  readonly resolve: (reply: never) => void;
  readonly reject: (error: Error) => void;
}

/** How many replicas a `WAIT` has counted, and on which connection. */
interface Outcome {
  readonly connection: unknown;
  readonly confirmed: number;
  readonly cause: unknown;
}

/** The writes of one turn of the event loop. */
export class WaitBatch {
  readonly #client: DurableClient;
  readonly #durability: Durability;
  readonly #answered: Answered[] = [];
  /** Set when `WAIT` is answered. */
  #outcome: Outcome | undefined;

  constructor(client: DurableClient, durability: Durability) {
    this.#client = client;
    this.#durability = durability;
  }

  /** To be called when the master has run a write: `resolve` is called with the reply, or `reject` if the write is in doubt. */
  answered<Reply>(
    name: string,
    reply: Reply,
    resolve: (reply: Reply) => void,
    reject: (error: Error) => void,
  ): void {
    const write: Answered = { connection: this.#client.connection, name, reply, resolve, reject };
    if (this.#outcome) this.#settle(write, this.#outcome);
    else this.#answered.push(write);
  }

  /** The same for a client that gives promises. Resolves with the reply when replicas have the write. */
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
    for (const write of this.#answered) this.#settle(write, outcome);
  }

  #settle(write: Answered, { connection, confirmed, cause }: Outcome): void {
    const { replicas, timeoutMs } = this.#durability;
    // Another connection may lead to another master, which was not asked about this write.
    const isAsked = write.connection === connection;
    if (isAsked && confirmed >= replicas) return write.resolve(write.reply as never);
    const why = isAsked
      ? `${confirmed} of ${replicas} replicas confirmed it within ${timeoutMs} ms`
      : 'the connection was lost before a replica confirmed it';
    write.reject(doubt(write.name, why, cause));
  }
}

function doubt(name: string, why: string, cause: unknown): SwitchmasterError {
  const message = `${name.toUpperCase()} was run, and whether it outlives the master is in doubt: ${why}`;
  return new SwitchmasterError('IN_DOUBT', message, cause === undefined ? undefined : { cause });
}
