/** A signal that aborts with `signal`, or after `ms` milliseconds as `AbortSignal.timeout()` does. */
export function withTimeout(ms: number, signal: AbortSignal): AbortSignal {
  const timeout = AbortSignal.timeout(ms);
  // Node.js 20 may collect a timeout signal that only `AbortSignal.any()` holds. A listener keeps the signal alive.
  timeout.addEventListener('abort', () => {});
  return AbortSignal.any([signal, timeout]);
}
