import type { CallFailure, RunOptions } from './types.ts';

/** A call that crashes its server must not be retried indefinitely. */
const maxRetries = 16;

/**
 * A client may report one broken connection twice. After a third loss on the same master, assume that the call itself
 * is the cause.
 */
const maxLossesPerMaster = 3;

export interface FailedAttempt {
  readonly failure: CallFailure;
  readonly error: unknown;
  readonly repeat: RunOptions['repeat'];
  /** How many times the call has been retried before. */
  readonly retries: number;
  /** How many attempts were lost on this master, including this one. */
  readonly losses: number;
  /** Whether the master has changed since the attempt was sent. */
  readonly hasMoved: boolean;
}

/**
 * - `now`: resend to the new master.
 * - `after-delay`: the server refused the call, and the resolver needs a moment to find out why.
 * - `when-reachable`: resend once a master accepts connections.
 * - `if-moved`: wait until a master accepts connections, and resend only if the master has changed. Otherwise the call
 *   was only slow.
 */
export type Retry = 'never' | 'now' | 'after-delay' | 'when-reachable' | 'if-moved';

export function retryAfter(attempt: FailedAttempt): Retry {
  const { failure, error, repeat = 'refused', retries, losses, hasMoved } = attempt;
  if (repeat === 'never' || retries >= maxRetries) return 'never';
  if (failure !== 'lost') return 'after-delay';
  if (hasMoved) return repeat === 'refused' ? 'never' : 'now';
  if (repeat !== 'lost') return 'never';
  return isTimeout(error) || losses >= maxLossesPerMaster ? 'if-moved' : 'when-reachable';
}

/** Does not match `ETIMEDOUT`, which is a broken connection. */
function isTimeout(error: unknown): boolean {
  const { name, message } = Object(error) as Partial<Error>;
  return [name, message].some((text) => typeof text === 'string' && /timeout|timed out/i.test(text));
}
