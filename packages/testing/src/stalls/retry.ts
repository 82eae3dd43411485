import { channel } from 'node:diagnostics_channel';

/** When {@link retryOnStall} plays a trial again. */
export interface RetryOnStallOptions {
  /** For how long the process may stand still, in milliseconds. Default: 40. */
  readonly stallMs?: number | undefined;
  /** How often to play at most. Default: 3. */
  readonly tries?: number | undefined;
  /** Whether a standstill may explain this failure. Default: all failures. */
  readonly shouldRetry?: ((error: unknown) => boolean) | undefined;
  /** Called before the trial is played again. */
  readonly onRetry?: ((error: unknown, stalledMs: number) => void) | undefined;
}

/** The message of the channel `switchmaster:testing:repeat`, before a trial is played again. */
export interface StallRetry {
  readonly error: unknown;
  readonly stalledMs: number;
}

const retries = channel('switchmaster:testing:repeat');

/** Measures the longest standstill of this process. */
export class StallMonitor {
  #last = performance.now();
  #longestMs = 0;
  readonly #timer = setInterval(() => this.#sample(), 5).unref();

  /** Ends the measurement. */
  stop(): number {
    clearInterval(this.#timer);
    this.#sample();
    return this.#longestMs;
  }

  #sample(): void {
    const now = performance.now();
    this.#longestMs = Math.max(this.#longestMs, now - this.#last);
    this.#last = now;
  }
}

/**
 * Plays a trial, and plays it again if it fails and this process stood still meanwhile. A replica is promoted some 60 ms
 * after it was chosen. A process that stands still for that long hears of it too late, so that its failure proves nothing.
 * The diagnostics channel `switchmaster:testing:repeat` gives a {@link StallRetry} for each trial that is played again.
 *
 * @throws what the last try has thrown
 *
 * @example
 * ```ts
 * test('no write is lost', () =>
 *   whileAwake(async () => {
 *     await using cluster = await startCluster();
 *     // …
 *   }));
 * ```
 */
export async function retryOnStall<T>(run: () => Promise<T>, options: RetryOnStallOptions = {}): Promise<T> {
  const { stallMs = 40, tries = 3, shouldRetry = () => true, onRetry } = options;
  for (let triesLeft = tries; ;) {
    const monitor = new StallMonitor();
    try {
      return await run();
    } catch (error) {
      const stalledMs = Math.round(monitor.stop());
      if (stalledMs < stallMs || !shouldRetry(error) || --triesLeft === 0) throw error;
      onRetry?.(error, stalledMs);
      const retry: StallRetry = { error, stalledMs };
      // Subscribers written against earlier releases read `stoodStillMs`.
      retries.publish({ ...retry, stoodStillMs: stalledMs });
    } finally {
      monitor.stop();
    }
  }
}
