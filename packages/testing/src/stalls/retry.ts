import { channel } from 'node:diagnostics_channel';
import { StallMonitor } from './stall-monitor.ts';

/** Options of {@link retryOnStall}. */
export interface RetryOnStallOptions {
  /** The shortest event-loop stall that justifies a retry, in milliseconds. Default: 40. */
  readonly stallMs?: number | undefined;
  /**
   * Which stalls count. `'failover'`: only those from a sentinel's choice of a replica until a resolver of this process
   * has moved. Default: `'test'`, which counts all.
   */
  readonly during?: 'test' | 'failover' | undefined;
  /** The maximum number of attempts. Default: 3. */
  readonly tries?: number | undefined;
  /** Whether a stall could have caused this error. Default: true for every error. */
  readonly shouldRetry?: ((error: unknown) => boolean) | undefined;
  /** Called before each retry, with the error and the longest stall in milliseconds. */
  readonly onRetry?: ((error: unknown, stalledMs: number) => void) | undefined;
}

/** The message published on the diagnostics channel `switchmaster:testing:repeat` before each retry. */
export interface StallRetry {
  readonly error: unknown;
  /** The longest stall during the failed attempt, in milliseconds. */
  readonly stalledMs: number;
}

const retries = channel('switchmaster:testing:repeat');

/**
 * Runs a test, and retries it if it fails after the event loop stalled. Use it for assertions about timing, which a
 * stall on a busy machine can break. Each retry publishes a {@link StallRetry} on the diagnostics channel
 * `switchmaster:testing:repeat`.
 *
 * @throws the error of the last attempt
 *
 * @example
 * ```ts
 * test('writes resume within a second', () =>
 *   retryOnStall(async () => {
 *     await using cluster = await startCluster();
 *     // …
 *   }));
 * ```
 */
export async function retryOnStall<T>(run: () => Promise<T>, options: RetryOnStallOptions = {}): Promise<T> {
  const { stallMs = 40, during = 'test', tries = 3, shouldRetry = () => true, onRetry } = options;
  for (let triesLeft = tries; ;) {
    const monitor = new StallMonitor(during);
    try {
      return await run();
    } catch (error) {
      const stalledMs = Math.round(monitor.stop());
      if (stalledMs < stallMs || !shouldRetry(error) || --triesLeft === 0) throw error;
      onRetry?.(error, stalledMs);
      retries.publish({ error, stalledMs } satisfies StallRetry);
    } finally {
      monitor.stop();
    }
  }
}
