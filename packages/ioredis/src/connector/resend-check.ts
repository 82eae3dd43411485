import type { RetryHooks } from './retry-hooks.ts';

interface RetryOptions extends RetryHooks {
  readonly maxRetriesPerRequest?: number | null | undefined;
}

/**
 * Returns a function that reports whether ioredis would resend a write in doubt. A stream that moves stays open, so
 * ioredis cannot apply its own limits. All writes of one move share one call of `retryStrategy`.
 */
export function createResendCheck(options: RetryOptions): () => boolean {
  let isAllowed: boolean | undefined;
  return () => {
    if (isAllowed === undefined) void Promise.resolve().then(() => (isAllowed = undefined));
    return (isAllowed ??= options.maxRetriesPerRequest !== 0 && allowsFirstRetry(options));
  };
}

function allowsFirstRetry(options: RetryHooks): boolean {
  try {
    // On a copy of the options, the wrapper only calls the user's hook, and schedules no retry.
    return typeof { ...options }.retryStrategy?.(1) === 'number';
  } catch {
    // An exception must not interrupt the move.
    return false;
  }
}
