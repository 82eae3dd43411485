/** A signal that aborts with `signal`, or after `ms` milliseconds as `AbortSignal.timeout()` does. */
export function withTimeout(ms: number, signal: AbortSignal): AbortSignal {
  return AbortSignal.any([signal, AbortSignal.timeout(ms)]);
}
