import { setImmediate, setTimeout as sleep } from 'node:timers/promises';
import { isSwitchmasterError, SwitchmasterError } from '@switchmaster/core';
import { restoreError } from '@switchmaster/core/adapter';
import { rejectPending } from '../internals.ts';
import type { Client } from '../library.ts';
import { Backlog } from './backlog.ts';
import type { Call, Progress } from './calls.ts';

export interface ResendOptions {
  /** Whether commands that may have run are resent too. */
  readonly repeat: boolean;
  /**
   * For a client of a sentinel object: how long commands wait for the next connection. They wait outside node-redis' queue,
   * so `commandOptions.timeout` does not count the outage.
   */
  readonly masterTimeoutMs: number | undefined;
  /** Returns the reason why there is no master, or `undefined` if there is one. */
  readonly diagnose: () => Error | undefined;
}

/** A command that crashes its server must not be resent indefinitely. */
const maxRepeats = 16;

/** The errors with which node-redis rejects the commands of a lost connection. */
const progressByError = new WeakMap<object, Progress>();

export function markInFlight(error: Error): Error {
  progressByError.set(error, 'in-flight');
  return error;
}

/**
 * After a lost connection, node-redis rejects every command that it has written. This class enqueues those again that the
 * stream never sent to a server, and with `repeat` all others. From then on, node-redis' own rules apply to them.
 */
export class Resender {
  readonly #client: Client;
  readonly #options: ResendOptions;
  readonly #backlog = new Backlog();
  /** Set while calls go to the backlog. Aborting it cancels the timer that ends this. */
  #collecting: AbortController | undefined;
  #calls = 0;

  constructor(client: Client, options: ResendOptions) {
    this.#client = client;
    this.#options = options;
    for (const event of ['ready', 'end']) client.on(event, () => this.flush());
  }

  run(call: Call): Promise<unknown> {
    const order = this.#calls++;
    const calledAt = this.#options.repeat ? performance.now() : undefined;
    const reply = this.#collecting ? this.#backlog.add(() => call.send(), order, call.signal) : call.send();
    return reply.catch((error: unknown) => this.#recover(call, error, order, calledAt));
  }

  /** Call this before node-redis learns of the loss. The last `neverSent` commands that it wrote reached no server. */
  onLoss(cause: Error, neverSent: number): void {
    const notSent = new SwitchmasterError(
      'MASTER_UNREACHABLE',
      'The connection was lost before the command was sent.',
      { cause },
    );
    progressByError.set(notSent, 'never-sent');
    this.#collect(cause);
    rejectPending(this.#client, { inFlight: markInFlight(cause), notSent, neverSent });
  }

  /** Moves the backlog to node-redis' queue. */
  flush(): void {
    this.#stopCollecting();
    this.#backlog.send();
  }

  async #recover(first: Call, cause: unknown, order: number, calledAt: number | undefined): Promise<unknown> {
    let sentAt = calledAt;
    for (let call = first, error = cause, repeats = 0, mayHaveRun = false; ;) {
      const progress = error instanceof Error ? progressByError.get(error) : undefined;
      if (!progress) throw restored(error);
      mayHaveRun ||= progress === 'in-flight';
      const isAllowed = progress === 'never-sent' || (this.#options.repeat && repeats++ < maxRepeats);
      const elapsedMs = sentAt === undefined || progress === 'never-sent' ? 0 : performance.now() - sentAt;
      const next = isAllowed ? await call.resume(progress, elapsedMs) : undefined;
      if (!next || !this.#client.isOpen) throw mayHaveRun ? inDoubt(call, error as Error) : error;
      sentAt &&= performance.now();
      this.#collect(error as Error);
      try {
        return await this.#backlog.add(() => next.send(), order, next.signal);
      } catch (nextError) {
        [call, error] = [next, nextError];
      }
    }
  }

  /** The rejections of one loss arrive in several microtasks, and no later call may overtake them. */
  #collect(cause: Error): void {
    if (this.#collecting) return;
    this.#collecting = new AbortController();
    void this.#flushLater(cause, this.#collecting.signal).catch(() => {});
  }

  /** Rejects if `signal` aborts. */
  async #flushLater(cause: Error, signal: AbortSignal): Promise<void> {
    const { masterTimeoutMs, diagnose } = this.#options;
    await setImmediate(undefined, { signal });
    if (masterTimeoutMs === undefined || this.#client.isReady || !this.#client.isOpen) return this.flush();
    await sleep(masterTimeoutMs, undefined, { signal, ref: false });
    this.#stopCollecting();
    this.#backlog.reject(diagnose() ?? new SwitchmasterError('MASTER_UNREACHABLE', cause.message, { cause }));
  }

  #stopCollecting(): void {
    this.#collecting?.abort();
    this.#collecting = undefined;
  }
}

/** The stream encodes its own errors as RESP error replies. This restores the original error's details. */
function restored(error: unknown): unknown {
  restoreError(error);
  return error;
}

/** Errors of node-redis itself, such as `SocketTimeoutError`, keep their class. */
function inDoubt({ sideEffect }: Call, cause: Error): Error {
  if (!sideEffect || !isSwitchmasterError(cause)) return cause;
  const message = `The connection was lost, so whether ${sideEffect} took effect is unknown. Check before you retry it.`;
  return new SwitchmasterError('IN_DOUBT', message, { cause });
}
