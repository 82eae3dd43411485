import { restoreError } from '@switchmaster/core/adapter';
import type { ClientOptions } from '../options.ts';
import { reportReply } from '../rejections.ts';
import type { Attempt } from './attempt.ts';
import { wrapRetryHooks, type RetryPolicy } from './retry-hooks.ts';

/** What the next call of the connector's `connect()` is. A `cancelled` retry must fail, which ends the client. */
export type NextAttempt =
  | { readonly kind: 'first' }
  | { readonly kind: 'retry'; readonly delayMs: number }
  | { readonly kind: 'cancelled' };

/** Adjusts the decisions of a client's `retryStrategy` and `reconnectOnError`. */
export class Retries implements RetryPolicy {
  /** A closed resolver never finds a master again, so the client ends. */
  isResolverClosed = false;
  readonly #options: ClientOptions;
  readonly #onRetry: () => void;
  #last: Attempt | undefined;
  #next: NextAttempt = { kind: 'first' };
  #retrying = new AbortController();

  constructor(options: ClientOptions, onRetry: () => void) {
    this.#options = options;
    this.#onRetry = onRetry;
    wrapRetryHooks(options, this);
  }

  /** Aborted when the client stops retrying. A later `connect()` has a new signal. */
  get signal(): AbortSignal {
    return this.#retrying.signal;
  }

  /** To be called when ioredis connects. A client that has ended has no pending retry. */
  take(hasEnded: boolean): NextAttempt {
    const next: NextAttempt = hasEnded ? { kind: 'first' } : this.#next;
    this.#next = { kind: 'first' };
    this.#last = undefined;
    return next;
  }

  onEnded(attempt: Attempt): void {
    this.#last = attempt;
  }

  /** Cancels the retry that ioredis is about to make, if there is one. */
  cancel(): void {
    if (this.#next.kind === 'retry') this.#next = { kind: 'cancelled' };
    this.#stop();
  }

  /** ioredis' retry delay cannot be cancelled. This therefore returns 0, and the next attempt waits instead. */
  nextDelay(userHook: () => number | void | null): number | void | null {
    if (this.isResolverClosed) return null;
    const last = this.#last;
    const delayMs = last?.end === 'interrupted' ? this.#skipRetryLimitOnce() : userHook();
    if (typeof delayMs !== 'number') {
      this.#stop();
      return delayMs;
    }
    this.#onRetry();
    this.#last = undefined;
    this.#next = { kind: 'retry', delayMs: last?.wasStable ? 0 : delayMs };
    return 0;
  }

  /** Called for every error reply. Converts switchmaster's own errors, which never cause a reconnect. */
  reconnects(error: Error, userHook: () => boolean | 1 | 2): boolean | 1 | 2 {
    const isOwn = restoreError(error);
    reportReply(this.#options, error);
    return !isOwn && userHook();
  }

  #stop(): void {
    this.#retrying.abort();
    this.#retrying = new AbortController();
  }

  /**
   * A planned failover must not reject the queued commands. ioredis checks `maxRetriesPerRequest` directly after it has
   * called `retryStrategy`, and offers no hook there, so a negative value disables the limit until the next microtask.
   */
  #skipRetryLimitOnce(): 0 {
    const options = this.#options;
    const { maxRetriesPerRequest } = options;
    // Not `null`, which would resend every write.
    if (typeof maxRetriesPerRequest === 'number') options.maxRetriesPerRequest = -1;
    void Promise.resolve().then(() => Object.assign(options, { maxRetriesPerRequest }));
    return 0;
  }
}
