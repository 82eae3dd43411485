export interface BackoffOptions {
  readonly initialMs: number;
  readonly maxMs: number;
  /** The factor from one delay to the next. Default 2. */
  readonly factor?: number;
  /** The random fraction of each delay, from 0 to 1. With 0.5, a delay of 100 ms becomes 50 to 100 ms. Default 0.5. */
  readonly jitter?: number;
  /** Returns a number in [0, 1). Default `Math.random`. */
  readonly random?: () => number;
}

/** One step of a backoff sequence. Steps are immutable: to reset the backoff, reuse the first one. */
export interface Backoff {
  readonly delayMs: number;
  next(): Backoff;
}

/**
 * Exponential backoff with a maximum. Jitter keeps clients that failed together from retrying together.
 *
 * @example
 * const first = backoff({ initialMs: 100, maxMs: 300, jitter: 0 });
 * [first.delayMs, first.next().delayMs, first.next().next().delayMs]; // [100, 200, 300]
 */
export function backoff(options: BackoffOptions): Backoff {
  const { initialMs, maxMs, factor = 2, jitter = 0.5, random = Math.random } = options;
  const step = (fullMs: number): Backoff =>
    Object.freeze({
      delayMs: Math.round(fullMs * (1 - jitter * random())),
      next: () => step(Math.min(fullMs * factor, maxMs)),
    });
  return step(Math.min(initialMs, maxMs));
}
