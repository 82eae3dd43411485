import type { EventEmitter } from 'node:events';
import type { ReconnectStrategy, SocketOptions } from '../options.ts';

type Decision = ReturnType<ReconnectStrategy>;

/** Applies the user's `reconnectStrategy`, both to node-redis' connection attempts and to outages of an open socket. */
export class ReconnectPolicy {
  readonly #strategy: ReconnectStrategy;
  readonly #isWaitingForCredentials: () => boolean;
  readonly #decided = new WeakMap<Error, Decision>();
  /**
   * The client or pool whose `connect()` is pending. `failure` is the error that aborted the `connect()`
   * because the application has no `error` listener.
   */
  #connecting: { readonly owner: EventEmitter; failure?: Error } | undefined;

  constructor(
    { reconnectStrategy: strategy = linearBackoff }: SocketOptions,
    isWaitingForCredentials: () => boolean,
  ) {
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

  /** The `reconnectStrategy` that is passed to node-redis. */
  next(retries: number, cause: Error): Decision {
    const decided = this.#decided.get(cause);
    if (decided !== undefined) return decided;
    const decision = this.#strategy(retries, cause);
    const connecting = this.#connecting;
    // This package adds one `error` listener, so the application has its own only if there are at least two.
    const isHandled = !connecting || connecting.owner.listenerCount('error') > 1;
    if (isHandled || typeof decision !== 'number' || this.#isWaitingForCredentials()) return decision;
    connecting.failure ??= cause;
    return false;
  }

  /** Like node-redis, this keeps trying if the strategy throws or returns an invalid value. */
  duringOutage(retries: number, cause: Error): Decision {
    try {
      const decision: unknown = this.#strategy(retries, cause);
      if (decision === false || decision instanceof Error || typeof decision === 'number') return decision;
    } catch {
      // The default applies.
    }
    return linearBackoff(retries);
  }
}

function linearBackoff(retries: number): number {
  return Math.min(retries * 50, 500);
}
