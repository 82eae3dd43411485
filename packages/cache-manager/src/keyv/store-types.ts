import type { BreakerState } from '../availability/state.ts';

/** Counters since the store was created, and its current state. */
export interface StoreStats {
  /** The state of the circuit breaker. */
  readonly state: BreakerState;
  readonly hits: number;
  readonly misses: number;
  /** Hits served from memory while Redis was unavailable. Included in `hits`. */
  readonly stale: number;
  /** Commands that timed out or were rejected. */
  readonly failures: number;
  /** Commands that were skipped because the circuit breaker was not closed. */
  readonly bypassed: number;
  /** Keys and patterns that still have to be deleted. They are misses until then. */
  readonly journal: number;
  /** Keys and patterns that were deleted by replaying the journal. */
  readonly replayed: number;
}

/** One entry of `setMany()`. */
export interface StoreEntry {
  readonly key: string;
  readonly value: string;
  /** In milliseconds, as in `set()`. */
  readonly ttl?: number | undefined;
}
