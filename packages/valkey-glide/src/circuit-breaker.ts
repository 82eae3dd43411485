/** GLIDE's `clientCircuitBreaker`, which early versions lack. */
export interface BreakerOptions {
  readonly windowSizeMs?: number | undefined;
  readonly failureRateThreshold?: number | undefined;
  readonly minErrors?: number | undefined;
  readonly openTimeoutMs?: number | undefined;
  readonly countTimeouts?: boolean | undefined;
  readonly consecutiveSuccesses?: number | undefined;
}

/** `success` includes error replies. `failure` is a lost connection, or no master in time. */
export type Outcome = 'success' | 'timeout' | 'failure';

interface Bucket {
  readonly startedAt: number;
  calls: number;
  errors: number;
}

type State =
  | { readonly kind: 'closed'; buckets: Bucket[] }
  | { readonly kind: 'open'; readonly until: number }
  | { readonly kind: 'probing'; successes: number };

const bucketsPerWindow = 10;

/** Takes the place of GLIDE's own breaker, which sees no errors: the adapter has the timeouts and the server connection. */
export class CircuitBreaker {
  readonly #options: BreakerOptions;
  #state: State = { kind: 'closed', buckets: [] };

  constructor(options: BreakerOptions) {
    this.#options = options;
  }

  allows(now: number): boolean {
    if (this.#state.kind === 'open' && now >= this.#state.until)
      this.#state = { kind: 'probing', successes: 0 };
    return this.#state.kind !== 'open';
  }

  record(outcome: Outcome, now: number): void {
    const { countTimeouts = false, openTimeoutMs = 5000, consecutiveSuccesses = 3 } = this.#options;
    const state = this.#state;
    if (state.kind === 'open' || (outcome === 'timeout' && !countTimeouts)) return;
    const isError = outcome !== 'success';
    if (state.kind === 'closed') state.buckets = this.#count(state.buckets, isError, now);
    if (isError && (state.kind === 'probing' || this.#exceedsThreshold(state.buckets)))
      this.#state = { kind: 'open', until: now + openTimeoutMs };
    else if (state.kind === 'probing' && ++state.successes >= consecutiveSuccesses)
      this.#state = { kind: 'closed', buckets: [] };
  }

  #count(buckets: Bucket[], isError: boolean, now: number): Bucket[] {
    const { windowSizeMs = 10_000 } = this.#options;
    const last = buckets.at(-1);
    if (!last || now - last.startedAt >= windowSizeMs / bucketsPerWindow) {
      const recent = buckets.filter(({ startedAt }) => now - startedAt < windowSizeMs);
      return [...recent, { startedAt: now, calls: 1, errors: Number(isError) }];
    }
    last.calls++;
    last.errors += Number(isError);
    return buckets;
  }

  #exceedsThreshold(buckets: readonly Bucket[]): boolean {
    const { minErrors = 50, failureRateThreshold = 0.5 } = this.#options;
    const sum = (field: 'calls' | 'errors'): number => buckets.reduce((total, one) => total + one[field], 0);
    return sum('errors') >= minErrors && sum('errors') / sum('calls') >= failureRateThreshold;
  }
}
