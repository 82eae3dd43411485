import { setImmediate, setTimeout as sleep } from 'node:timers/promises';
import { isSwitchmasterError, SwitchmasterError } from '@switchmaster/core';
import { restoreError } from '@switchmaster/core/adapter';
import {
  BlockingOrder,
  commandInfo,
  debug,
  impliesNoEffect,
  inDoubtError,
  maxResends,
  type BlockingTimer,
} from '@switchmaster/core/internal';
import { rejectPending } from '../internals.ts';
import { clientClosedError, isOrdinaryError, type Client, type Library } from '../library.ts';
import { ownEvents } from '../own-events.ts';
import { Backlog } from './backlog.ts';
import type { Call, Progress } from './calls.ts';

export interface ResendOptions {
  readonly library: Library;
  /** Whether commands that may have run are resent too. */
  readonly repeat: boolean;
  /**
   * For a client of a sentinel object: how long commands wait for the next connection. They wait outside node-redis' queue,
   * so `commandOptions.timeout` does not count the outage.
   */
  readonly masterTimeoutMs: number | undefined;
  /** Returns the reason why there is no master, or `undefined` if there is one. */
  readonly diagnose: () => Error | undefined;
  /** Receives the error with which a call is finally rejected. */
  readonly onRejected: (error: unknown) => void;
}

interface Issued {
  /** The position among the calls of the client. */
  readonly order: number;
  /** Set for a blocking call that may be resent. */
  readonly timer: BlockingTimer | undefined;
  readonly sentAt: number;
}

/** The first resend is immediate, and each further one waits this much longer than the last. */
const pauseStepMs = 20;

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
  readonly #blocking = new BlockingOrder();
  /** Set while calls go to the backlog. Aborting it cancels the timer that ends this. */
  #collecting: AbortController | undefined;
  #pause: NodeJS.Timeout | undefined;
  #calls = 0;
  #wasOpen = false;

  constructor(client: Client, options: ResendOptions) {
    this.#client = client;
    this.#options = options;
    ownEvents(client)
      .on('connect', () => (this.#wasOpen = true))
      .on('error', () => (this.#wasOpen = true))
      .on('ready', () => this.#flushIfDue())
      .on('end', () => this.flush());
  }

  /** `false` before the first `connect()`. */
  get hasClosed(): boolean {
    return this.#wasOpen && !this.#client.isOpen;
  }

  /** `onSettled` takes the place of `finally()`, which would delay the result past those of later calls. */
  run(call: Call, onSettled?: () => void): Promise<unknown> {
    this.#wasOpen ||= this.#client.isOpen;
    const order = this.#calls++;
    const timer = this.#options.repeat && call.isBlocking ? this.#blocking.add() : undefined;
    const sentAt = timer ? performance.now() : 0;
    const reply = this.#collecting ? this.#backlog.add(() => call.send(), order, call.signal) : call.send();
    const recover = (cause: unknown): Promise<unknown> =>
      this.#recover(call, cause, { order, timer, sentAt }).catch(this.#reject);
    if (!timer && !onSettled) return reply.catch(recover);
    const end = (): void => {
      timer?.end(performance.now());
      onSettled?.();
    };
    return reply.then(
      (value) => {
        end();
        return value;
      },
      (error: unknown) => recover(error).finally(end),
    );
  }

  /** Call this before node-redis learns of the loss. The last `neverSent` commands that it wrote reached no server. */
  onLoss(cause: Error, neverSent: number): void {
    this.#collect(cause);
    rejectPending(this.#client, { inFlight: markInFlight(cause), notSent: notSentError(cause), neverSent });
  }

  /** Takes the commands out of node-redis' queue, and enqueues them again. None may be in flight. */
  requeue(cause: Error): void {
    this.#collect(cause);
    rejectPending(this.#client, { inFlight: cause, notSent: notSentError(cause), neverSent: 0 });
  }

  /** Moves the backlog to node-redis' queue. */
  flush(): void {
    this.#stopCollecting();
    this.#backlog.send();
  }

  async #recover(first: Call, cause: unknown, { order, timer, sentAt }: Issued): Promise<unknown> {
    for (let call = first, error = cause, repeats = 0, mayHaveRun = false; ;) {
      const progress = error instanceof Error ? progressByError.get(error) : undefined;
      restoreError(error);
      if (!progress) {
        if (!mayHaveRun || !this.#hidesFirstAttempt(error, call)) throw error;
        debug?.(decision('reject', first, mayHaveRun, 'its resend has failed'));
        throw inDoubt(first, error);
      }
      mayHaveRun ||= progress === 'in-flight' || (call.hasReplies !== undefined && (await call.hasReplies()));
      const isAllowed = progress === 'never-sent' || (this.#options.repeat && repeats++ < maxResends);
      const elapsedMs = timer && progress === 'in-flight' ? timer.elapsedMs(sentAt, performance.now()) : 0;
      const next = isAllowed ? await call.resume(progress, elapsedMs) : undefined;
      if (!next || !this.#client.isOpen) {
        debug?.(decision('reject', first, mayHaveRun, this.#rejectionReason(isAllowed)));
        // Errors of node-redis itself, such as `SocketTimeoutError`, keep their class.
        throw mayHaveRun && isSwitchmasterError(error) ? inDoubt(first, error) : error;
      }
      debug?.(decision('resend', next, repeats > 0, repeats > 0 ? '`repeat` is on' : 'is safe to send'));
      sentAt = performance.now();
      this.#collect(error as Error);
      if (repeats > 1) this.#pauseFor((repeats - 1) * pauseStepMs);
      try {
        return await this.#backlog.add(() => next.send(), order, next.signal);
      } catch (nextError) {
        [call, error] = [next, nextError];
      }
    }
  }

  readonly #reject = (error: unknown): never => {
    this.#options.onRejected(error);
    throw error;
  };

  #rejectionReason(isAllowed: boolean): string {
    if (!this.#client.isOpen) return 'the client is closed';
    if (isAllowed) return 'it depends on the lost connection';
    return this.#options.repeat ? 'it was resent too often' : 'resending is off';
  }

  /** Whether the error of a resend, such as a timeout in the queue, would suggest that the call has had no effect. */
  #hidesFirstAttempt(error: unknown, { signal }: Call): boolean {
    if (isSwitchmasterError(error)) return impliesNoEffect(error);
    if (!(error instanceof Error) || signal?.aborted) return false;
    // `destroy()` rejects commands in flight with the same error as queued ones.
    if (!this.#client.isOpen) return error.message === clientClosedError(this.#options.library).message;
    return impliesNoEffect(error) || !isOrdinaryError(this.#options.library, error);
  }

  #pauseFor(delayMs: number): void {
    this.#pause ??= setTimeout(() => {
      this.#pause = undefined;
      this.#flushIfDue();
    }, delayMs);
  }

  #flushIfDue(): void {
    const { isReady, isOpen } = this.#client;
    if (!this.#pause && (this.#options.masterTimeoutMs === undefined || isReady || !isOpen)) this.flush();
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
    this.#flushIfDue();
    if (masterTimeoutMs === undefined || signal.aborted) return;
    await sleep(masterTimeoutMs, undefined, { signal, ref: false });
    this.#stopCollecting();
    this.#backlog.reject(diagnose() ?? new SwitchmasterError('MASTER_UNREACHABLE', cause.message, { cause }));
  }

  #stopCollecting(): void {
    this.#collecting?.abort();
    clearTimeout(this.#pause);
    this.#collecting = this.#pause = undefined;
  }
}

function notSentError(cause: Error): Error {
  const message = 'The connection was lost before the command was sent.';
  const error = new SwitchmasterError('MASTER_UNREACHABLE', message, { cause });
  progressByError.set(error, 'never-sent');
  return error;
}

function decision(action: string, { sideEffect }: Call, mayHaveRun: boolean, reason: string): string {
  const name = sideEffect && commandInfo(sideEffect).isKnown ? sideEffect : 'a command';
  return `node-redis: ${action} ${name}: it ${mayHaveRun ? 'may have' : 'has not'} run, and ${reason}`;
}

function inDoubt({ sideEffect }: Call, cause: unknown): unknown {
  return sideEffect ? inDoubtError(sideEffect, { cause }) : cause;
}
