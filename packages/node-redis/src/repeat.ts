import { setTimeout as sleep } from 'node:timers/promises';
import { withRemainingTimeout, type ResolverLease } from '@switchmaster/core/adapter';
import type { Gate } from './gate.ts';
import { untilReady, type Connecting } from './ready.ts';
import { LeftError } from './session.ts';
import type { Chunk } from './socket.ts';

/** Which commands of a client are given again where its connection ended before the answer. */
export interface RepeatOptions {
  /**
   * - `blocking`: only those that wait at the server, and only if the client left it for a new master.
   * - `all`: every command, so that each is run at least once.
   */
  readonly which: 'blocking' | 'all';
  /** How long a command waits for a connection before it fails, in milliseconds. Without it, node-redis keeps the command. */
  readonly patienceMs?: number | undefined;
}

export const repeatsOf: unique symbol = Symbol('switchmaster.repeats');

/** A server that is broken by a command is not given it for ever. */
const mostRepeats = 16;

/** How long a refused command waits before it is given again. */
const refusedMs = 100;

/** Gives commands again, as far as {@link RepeatOptions} say. */
export class Repeats {
  readonly #client: Connecting;
  readonly #gate: Pick<Gate, 'loss'>;
  readonly #lease: ResolverLease;
  readonly #options: RepeatOptions;
  readonly #isMaster: boolean;
  #waiting: Promise<void> | undefined;

  constructor(
    client: Connecting,
    gate: Pick<Gate, 'loss'>,
    lease: ResolverLease,
    options: RepeatOptions,
    role: 'master' | 'replica',
  ) {
    this.#client = client;
    this.#gate = gate;
    this.#lease = lease;
    this.#options = options;
    this.#isMaster = role === 'master';
  }

  get isAll(): boolean {
    return this.#options.which === 'all';
  }

  /** Whether the client gives up where there is no connection for long. */
  get isLimited(): boolean {
    return this.#options.patienceMs !== undefined;
  }

  /** One command; one that blocks is given again with the rest of its timeout. */
  command<T>(args: readonly Chunk[], give: (args: readonly Chunk[]) => Promise<T>): Promise<T> {
    const since = performance.now();
    return this.run(
      (isFirst) => give(isFirst ? args : rest(args, performance.now() - since)),
      () => withRemainingTimeout(args, 0) !== undefined,
    );
  }

  /** The first time, commands are given in the very turn in which the client got them, and in their order. */
  run<T>(give: (isFirst: boolean) => Promise<T>, blocks: () => boolean = never): Promise<T> {
    if (this.#mustWait) return this.connected().then(() => this.run(give, blocks));
    return give(true).catch((error: unknown) => this.#again(error, give, blocks));
  }

  async #again<T>(cause: unknown, give: (isFirst: boolean) => Promise<T>, blocks: () => boolean): Promise<T> {
    let error = cause;
    for (let repeats = 0; repeats < mostRepeats; repeats++) {
      await this.#mayRepeat(error, blocks);
      if (blocks() && !this.#client.isReady) await untilReady(this.#client);
      if (this.#mustWait) await this.connected();
      try {
        return await give(false);
      } catch (next) {
        error = next;
      }
    }
    throw error;
  }

  /** Throws `error` if the commands must not be given again. */
  async #mayRepeat(error: unknown, blocks: () => boolean): Promise<void> {
    if (!this.#client.isOpen) throw error;
    if (this.isAll && this.#isMaster && isRefusal(error)) await this.#suspectMaster(error);
    else if (error !== this.#gate.loss) throw error;
    else if (!this.isAll && !(error instanceof LeftError && blocks())) throw error;
  }

  /** Resolves when there is a connection, or node-redis is to wait for it. Rejects when that takes too long, and says why. */
  async connected(): Promise<void> {
    const { patienceMs } = this.#options;
    if (!this.#mustWait || patienceMs === undefined) return;
    this.#waiting ??= this.#wait(patienceMs).finally(() => (this.#waiting = undefined));
    await this.#waiting;
  }

  get #mustWait(): boolean {
    return this.#options.patienceMs !== undefined && this.#client.isOpen && !this.#client.isReady;
  }

  async #wait(patienceMs: number): Promise<void> {
    const over = new AbortController();
    const late = sleep(patienceMs, undefined, { signal: over.signal }).catch(() => {});
    await Promise.race([untilReady(this.#client), late]);
    over.abort();
    if (this.#client.isReady || !this.#client.isOpen) return;
    const signal = AbortSignal.abort(new DOMException('no connection in time', 'TimeoutError'));
    await this.#lease.resolver.master({ signal, waitForName: true });
    throw this.#gate.loss;
  }

  async #suspectMaster(error: unknown): Promise<void> {
    const { current } = this.#lease;
    const master = current?.topology.master;
    if (master) current.suspect(master, error);
    await sleep(refusedMs);
  }
}

function never(): boolean {
  return false;
}

function rest(args: readonly Chunk[], elapsedMs: number): readonly Chunk[] {
  return (withRemainingTimeout(args, elapsedMs) as readonly Chunk[] | undefined) ?? args;
}

/** The master was demoted, and has not run the command. */
function isRefusal(error: unknown): boolean {
  return error instanceof Error && error.message.startsWith('READONLY');
}
