/* The deprecated names of the main entry point. */
import { retryOnStall } from '../stalls/retry.ts';
import type { WriterStats } from '../writer.ts';

/** @deprecated Use `WriterStats`. */
export type WriterFigures = WriterStats;

/** @deprecated Use `RetryOnStallOptions`. */
export interface AwakeOptions {
  readonly stillMs?: number | undefined;
  readonly tries?: number | undefined;
  readonly excuses?: ((error: unknown) => boolean) | undefined;
  readonly onRepeat?: ((error: unknown, stoodStillMs: number) => void) | undefined;
}

/** @deprecated Use `StallRetry`. */
export interface Repeat {
  readonly error: unknown;
  readonly stoodStillMs: number;
}

/** @deprecated Use `retryOnStall()`. */
export function whileAwake<T>(run: () => Promise<T>, options: AwakeOptions = {}): Promise<T> {
  const { stillMs, tries, excuses, onRepeat } = options;
  return retryOnStall(run, { stallMs: stillMs, tries, shouldRetry: excuses, onRetry: onRepeat });
}
