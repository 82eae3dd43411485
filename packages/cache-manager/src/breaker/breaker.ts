/**
 * The state of the circuit breaker.
 *
 * - `closed`: commands are sent to Redis.
 * - `open`: commands wait until they time out. The cause is `held` (the resolver is holding traffic), `lost` (the
 *   client lost its connection) or `failing` (consecutive failures). For `lost` and `failing`, recovery
 *   starts at `retryAt`.
 * - `recovering`: commands still wait, while the journal is replayed on the master.
 */
export type Breaker =
  | { readonly state: 'closed'; readonly failures: number }
  | {
      readonly state: 'open';
      readonly cause: 'held' | 'lost' | 'failing';
      readonly retryMs: number;
      readonly retryAt: number;
    }
  | { readonly state: 'recovering'; readonly retryMs: number };

/**
 * - `hold`, `move`, `release`: resolver events.
 * - `lost`, `ready`: client events.
 * - `success`, `failure`: the result of a command.
 * - `late`: a reply arrived after its timeout, so the server is responding again.
 * - `recovered`, `unrecovered`: the result of a recovery attempt.
 * - `tick`: the retry timer fired.
 */
export type BreakerInput =
  | 'hold'
  | 'move'
  | 'release'
  | 'lost'
  | 'ready'
  | 'success'
  | 'failure'
  | 'late'
  | 'recovered'
  | 'unrecovered'
  | 'tick';

export interface BreakerSettings {
  /** The number of consecutive failures that opens the breaker. */
  readonly failures: number;
  readonly retryMs: number;
  readonly maxRetryMs: number;
}

export const closed: Breaker = { state: 'closed', failures: 0 };

/** Returns the next state of the breaker, or the same object if nothing changes. */
export function step(breaker: Breaker, input: BreakerInput, now: number, settings: BreakerSettings): Breaker {
  const { retryMs } = settings;
  switch (input) {
    case 'hold':
      return { state: 'open', cause: 'held', retryMs, retryAt: Infinity };
    case 'move':
      return { state: 'recovering', retryMs };
    case 'release':
      return isHeld(breaker) ? { state: 'recovering', retryMs } : breaker;
    case 'lost':
      return breaker.state === 'open' ? breaker : open('lost', retryMs, now);
    case 'ready':
    case 'late':
      return breaker.state === 'open' && !isHeld(breaker) ? { state: 'recovering', retryMs } : breaker;
    case 'success':
      return breaker.state === 'closed' && breaker.failures > 0 ? closed : breaker;
    case 'failure':
      return afterFailure(breaker, now, settings);
    case 'recovered':
      return breaker.state === 'recovering' ? closed : breaker;
    case 'unrecovered':
      if (breaker.state !== 'recovering') return breaker;
      return open('failing', Math.min(breaker.retryMs * 2, settings.maxRetryMs), now);
    case 'tick':
      if (breaker.state !== 'open' || now < breaker.retryAt) return breaker;
      return { state: 'recovering', retryMs: breaker.retryMs };
  }
}

function isHeld(breaker: Breaker): boolean {
  return breaker.state === 'open' && breaker.cause === 'held';
}

function open(cause: 'lost' | 'failing', retryMs: number, now: number): Breaker {
  return { state: 'open', cause, retryMs, retryAt: now + retryMs };
}

/** Commands that were in flight when the breaker opened can fail much later. Those failures are ignored. */
function afterFailure(breaker: Breaker, now: number, { failures, retryMs }: BreakerSettings): Breaker {
  if (breaker.state !== 'closed') return breaker;
  const count = breaker.failures + 1;
  return count >= failures ? open('failing', retryMs, now) : { state: 'closed', failures: count };
}
