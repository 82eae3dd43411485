import { isSwitchmasterError } from '@switchmaster/core';
import { restoreError } from '@switchmaster/core/adapter';
// Early versions of GLIDE have no `CircuitBreakerError`, so it cannot be imported by name.
import * as glide from '@valkey/valkey-glide';
import type { Outcome } from './circuit-breaker.ts';

/** With the message that GLIDE itself uses. */
export function closedError(): Error {
  return new glide.ClosingError(
    'Unable to execute requests; the client is closed. Please create a new client.',
  );
}

/** With GLIDE's own message. `cause` is the reason why the master is unusable, if it is. */
export function timeoutError(cause: Error | undefined): Error {
  return Object.assign(new glide.TimeoutError('timed out'), cause && { cause });
}

export function breakerError(): Error {
  const { CircuitBreakerError = glide.RequestError } = glide as Partial<typeof glide>;
  return new CircuitBreakerError('Client circuit breaker is open');
}

/** Gives an error reply of the stream its code. A lost connection gets GLIDE's class for it. */
export function translateError(error: unknown, isDurable: boolean): unknown {
  if (!restoreError(error) || error.code !== 'IN_DOUBT' || isDurable) return error;
  return Object.assign(new glide.ConnectionError(error.message), { code: error.code });
}

export function outcomeOf(error: unknown): Outcome {
  if (error instanceof glide.TimeoutError) return 'timeout';
  if (error instanceof glide.ConnectionError) return 'failure';
  // These two codes come with a reply of the server.
  return isSwitchmasterError(error) && !['IN_DOUBT', 'SCAN_INTERRUPTED'].includes(error.code)
    ? 'failure'
    : 'success';
}
