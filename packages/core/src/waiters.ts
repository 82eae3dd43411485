import { setMaxListeners } from 'node:events';
import { keepProcessAlive } from './clock.ts';
import { SwitchmasterError, toSentence } from './errors.ts';

interface Waiter {
  check(this: void): void;
  reject(this: void, error: Error): void;
}

/** Calls that are waiting for a condition. They keep the process alive, unlike this package's sockets and timers. */
export class Waiters {
  readonly #waiters = new Set<Waiter>();
  #releaseProcess: (() => void) | undefined;

  /**
   * Resolves with the first result of `attempt` that is not `undefined`, and rejects if it throws. If `signal` times
   * out first, rejects with the error from `diagnose`. Any other abort reason is thrown as is.
   */
  async wait<T>(
    attempt: () => T | undefined,
    signal: AbortSignal | undefined,
    diagnose: () => SwitchmasterError,
  ): Promise<T> {
    throwIfAborted(signal, diagnose);
    const ready = attempt();
    if (ready !== undefined) return ready;
    let remove = (): void => {};
    const waiting = new Promise<T>((resolve, reject) => {
      const check = (): void => {
        try {
          const value = attempt();
          if (value !== undefined) resolve(value);
        } catch (error) {
          reject(error);
        }
      };
      remove = this.#add({ check, reject });
    });
    return untilAborted(waiting, signal, () => {}, diagnose).finally(remove);
  }

  /** Runs every waiter's `attempt` again. */
  check(): void {
    for (const { check } of [...this.#waiters]) check();
  }

  rejectAll(error: Error): void {
    for (const { reject } of [...this.#waiters]) reject(error);
  }

  #add(waiter: Waiter): () => void {
    this.#waiters.add(waiter);
    this.#releaseProcess ??= keepProcessAlive();
    return () => {
      this.#waiters.delete(waiter);
      if (this.#waiters.size > 0) return;
      this.#releaseProcess?.();
      this.#releaseProcess = undefined;
    };
  }
}

export function throwIfAborted(signal: AbortSignal | undefined, diagnose: () => SwitchmasterError): void {
  if (signal?.aborted) throw abortError(signal, diagnose);
}

/** An abort reason that makes the waiting call reject with the reason why there is no master. */
export class GiveUpError extends Error {
  override readonly name: string = 'GiveUpError';
}

/** Whether `signal` has aborted because its caller has waited long enough, and may try again. */
export function hasStoppedWaiting(signal: AbortSignal): boolean {
  const name = (signal.reason as Error | undefined)?.name;
  return name === 'TimeoutError' || name === 'GiveUpError';
}

function abortError(signal: AbortSignal | undefined, diagnose: () => SwitchmasterError): Error {
  const reason = signal?.reason as Error | undefined;
  // Compared by name because it may come from another copy of this package.
  if (reason?.name === 'GiveUpError') return diagnose();
  if (reason?.name !== 'TimeoutError') return reason as Error;
  const { code, message, permanent } = diagnose();
  return new SwitchmasterError(code, `${toSentence(message)} The call timed out.`, {
    cause: reason,
    permanent,
  });
}

/** Returns a signal that aborts when either input does, or at `abort()`. Call `unlink` to remove its listeners. */
export function linkSignals(
  one: AbortSignal | undefined,
  other: AbortSignal,
): { signal: AbortSignal; unlink: () => void; abort: (reason: Error) => void } {
  const controller = new AbortController();
  const signals = one ? [one, other] : [other];
  const cleanups = signals.map((signal) => {
    const abort = (): void => controller.abort(signal.reason);
    if (signal.aborted) abort();
    signal.addEventListener('abort', abort);
    return () => signal.removeEventListener('abort', abort);
  });
  return {
    signal: controller.signal,
    unlink: () => cleanups.forEach((remove) => remove()),
    abort: (reason) => controller.abort(reason),
  };
}

/** Resolves like `work` unless `signal` aborts first. A result that arrives after the abort is passed to `discard`. */
export async function untilAborted<T>(
  work: Promise<T>,
  signal: AbortSignal | undefined,
  discard: (late: T) => void,
  diagnose: () => SwitchmasterError,
): Promise<T> {
  if (signal === undefined) return work;
  let aborted = (): void => {};
  const abort = new Promise<never>((_, reject) => {
    aborted = () => reject(abortError(signal, diagnose));
    if (signal.aborted) aborted();
    else signal.addEventListener('abort', aborted, { once: true });
  });
  try {
    return await Promise.race([work, abort]);
  } catch (error) {
    work.then(discard, () => {});
    throw error;
  } finally {
    signal.removeEventListener('abort', aborted);
  }
}

/** An `AbortController` whose signal can have any number of listeners without a `MaxListenersExceededWarning`. */
export function createCloseController(): AbortController {
  const controller = new AbortController();
  try {
    setMaxListeners(0, controller.signal);
  } catch {
    // Node.js rejects jsdom's signals here. They have no listener limit anyway.
  }
  return controller;
}
