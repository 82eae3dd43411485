import { setMaxListeners } from 'node:events';
import { keepProcessAlive } from './clock.ts';
import { SwitchmasterError, toSentence } from './errors.ts';

interface Waiter {
  check(this: void): void;
  reject(this: void, error: Error): void;
}

/** Callers that wait for a condition. Only they keep the process alive; sockets and timers of this package do not. */
export class Waiters {
  readonly #waiters = new Set<Waiter>();
  #releaseProcess: (() => void) | undefined;

  /**
   * Resolves with what `attempt` returns as soon as that is not `undefined`; what it throws is thrown. If
   * `signal` fires first, its timeout becomes the error that `diagnose` gives, any other reason is thrown.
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

  /** Lets everybody look again. */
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

/** The reason for an abort where waiting is pointless. The caller gets the error that says why. */
export class GiveUpError extends Error {
  override readonly name: string = 'PointlessError';
}

/** After a timeout the error says why there is no master. Any other reason for the abort is thrown as it is. */
function abortError(signal: AbortSignal | undefined, diagnose: () => SwitchmasterError): Error {
  const reason = signal?.reason as Error | undefined;
  // Compared by name, since another copy of this package may have made it.
  if (reason?.name === 'PointlessError') return diagnose();
  if (reason?.name !== 'TimeoutError') return reason as Error;
  const { code, message, permanent } = diagnose();
  return new SwitchmasterError(code, `${toSentence(message)} The call timed out.`, {
    cause: reason,
    permanent,
  });
}

/** A signal that fires when either does, until it is unlinked. */
export function linkSignals(
  one: AbortSignal | undefined,
  other: AbortSignal,
): { signal: AbortSignal; unlink: () => void } {
  const controller = new AbortController();
  const signals = one ? [one, other] : [other];
  const undo = signals.map((signal) => {
    const abort = (): void => controller.abort(signal.reason);
    if (signal.aborted) abort();
    signal.addEventListener('abort', abort);
    return () => signal.removeEventListener('abort', abort);
  });
  return { signal: controller.signal, unlink: () => undo.forEach((remove) => remove()) };
}

/**
 * What `work` resolves with, unless `signal` fires first. Work that cannot be stopped is then given to
 * `discard` when it is done.
 */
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

/** A controller for whose signal any number of calls and connections may wait, without Node's warning of a leak. */
export function createCloseController(): AbortController {
  const controller = new AbortController();
  try {
    setMaxListeners(0, controller.signal);
  } catch {
    // In a simulated browser (jsdom) the signal is not one of Node.js, which refuses it here. It has no limit anyway.
  }
  return controller;
}
