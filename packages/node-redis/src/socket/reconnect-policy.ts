import type { EventEmitter } from 'node:events';
import { isSwitchmasterError } from '@switchmaster/core';
import type { ReconnectStrategy, SocketOptions } from '../options.ts';

type Decision = ReturnType<ReconnectStrategy>;

/** Wraps the user's `reconnectStrategy`, which node-redis calls after a lost connection and after each failed attempt. */
export class ReconnectPolicy {
  readonly #strategy: ReconnectStrategy;
  readonly #isWaitingForCredentials: () => boolean;
  readonly #decided = new WeakMap<Error, Decision>();
  readonly #attemptMs = new WeakMap<Error, number>();
  /**
   * The client or pool whose `connect()` is pending. `failure` is the error that aborted the `connect()`
   * because the application has no `error` listener.
   */
  #connecting: { readonly owner: EventEmitter; failure?: Error } | undefined;

  constructor({ reconnectStrategy }: SocketOptions, isWaitingForCredentials: () => boolean) {
    const strategy = reconnectStrategy ?? this.#linearBackoff.bind(this);
    this.#strategy = typeof strategy === 'function' ? strategy : () => strategy;
    this.#isWaitingForCredentials = isWaitingForCredentials;
  }

  /** As in node-redis, `connect()` rejects with the first failure if the application has no `error` listener. */
  async connect(owner: EventEmitter, connect: () => Promise<unknown>): Promise<void> {
    const connecting: { owner: EventEmitter; failure?: Error } = { owner };
    this.#connecting = connecting;
    try {
      await connect();
    } catch (error) {
      throw connecting.failure ?? error;
    } finally {
      if (this.#connecting === connecting) this.#connecting = undefined;
    }
  }

  /** Presets what `next()` returns for `error`. Call it before destroying a socket with that error. */
  decide(error: Error, decision: Decision): Error {
    this.#decided.set(error, decision);
    return error;
  }

  /** Records how long the connection attempt took that failed with `error`. */
  onFailedAttempt(error: Error, durationMs: number): void {
    this.#attemptMs.set(error, Math.floor(durationMs));
  }

  /** The `reconnectStrategy` that is passed to node-redis. */
  next(retries: number, cause: Error): Decision {
    const decided = this.#decided.get(cause);
    if (decided !== undefined) return decided;
    // A closed resolver never finds a master again.
    if (isSwitchmasterError(cause) && cause.code === 'CLOSED') return false;
    const decision = this.#strategy(retries, cause);
    const connecting = this.#connecting;
    const isHandled = !connecting || connecting.owner.listenerCount('error') > 0;
    if (isHandled || typeof decision !== 'number' || this.#isWaitingForCredentials()) return decision;
    connecting.failure ??= cause;
    return false;
  }

  /**
   * The default strategy. The duration of the failed attempt counts toward the delay, so a client whose attempt has waited for
   * a master starts the next one at once.
   */
  #linearBackoff(retries: number, cause: Error): number {
    return Math.max(0, Math.min(retries * 50, 500) - (this.#attemptMs.get(cause) ?? 0));
  }
}
