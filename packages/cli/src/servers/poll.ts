import { setTimeout as sleep } from 'node:timers/promises';

export interface PollOptions {
  /** A time from `performance.now()`. */
  readonly deadline: number;
  readonly intervalMs: number;
  /** Completes the error message "timed out waiting for …". */
  readonly what: string;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Calls `check` until it returns a value. Errors are retried, because servers close connections when their role
 * changes. The last error is included in the timeout message.
 */
export async function pollUntil<T>(check: () => Promise<T | undefined>, options: PollOptions): Promise<T> {
  let failure: unknown;
  do {
    options.signal?.throwIfAborted();
    try {
      const found = await check();
      if (found !== undefined) return found;
      failure = undefined;
    } catch (error) {
      if (error instanceof FatalError) throw error;
      failure = error;
    }
    await sleep(options.intervalMs, undefined, { signal: options.signal });
  } while (performance.now() < options.deadline);
  const why = failure instanceof Error ? `: ${failure.message}` : '';
  throw new PollTimeoutError(`timed out waiting for ${options.what}${why}`, { cause: failure });
}

export class PollTimeoutError extends Error {
  override readonly name: string = 'PollTimeoutError';
}

/** An error that `pollUntil()` does not retry. */
export class FatalError extends Error {
  override readonly name: string = 'FatalError';
}
