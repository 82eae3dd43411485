import { type LaneState, replicationMs, type Totals } from '../page/messages.ts';
import { LongestGap } from './longest-gap.ts';
import type { LoggedWrite } from './write-log.ts';

export type CounterName = 'acknowledged' | 'failed' | 'lost' | 'hits' | 'misses';

interface Counts extends Record<CounterName, number> {
  lastFailure?: string;
  lostAt?: NonNullable<Totals['lostAt']>;
}

export interface LaneTotals {
  readonly totals: Totals;
  readonly sinceFault: Totals;
}

/**
 * Counts the outcomes of the operations of a lane (a client under constant load), in total and since the last
 * fault.
 */
export class LaneCounters {
  readonly #kind: LaneState['kind'];
  readonly #total = zeroCounts();
  #sinceFault = zeroCounts();
  #faultAt = 0;
  #hungAtStops = 0;
  /** Between acknowledgements, by `performance.now()`. Known at once, but includes writes that are lost later. */
  readonly #acknowledgedGap = new LongestGap();
  /** Between writes that passed verification, by the Unix times of the write log. The downtime is the longer of the two. */
  readonly #verifiedGap = new LongestGap();
  /** The Unix times at which the lane was started, until verification has reached them. */
  readonly #starts: number[] = [];

  constructor(kind: LaneState['kind']) {
    this.#kind = kind;
  }

  count(counter: CounterName): void {
    for (const counts of this.#both) counts[counter] += 1;
  }

  acknowledge(): void {
    this.count('acknowledged');
    this.#acknowledgedGap.endAt(performance.now());
  }

  fail(error: unknown): void {
    this.count('failed');
    const lastFailure = error instanceof Error ? error.message : String(error);
    for (const counts of this.#both) counts.lastFailure = lastFailure;
  }

  /**
   * Records the verification of a write. A lost write does not end a gap: otherwise a
   * client that keeps writing to a replaced master would appear to have no downtime.
   */
  recordVerified({ startedAt, at, acknowledged }: LoggedWrite, isLost: boolean): void {
    if (isLost) {
      countLoss(this.#total, at);
      if (at > this.#faultAt - replicationMs) countLoss(this.#sinceFault, at);
    }
    // A cache that cannot store a value still serves its requests.
    if (this.#kind === 'cache') return;
    while ((this.#starts[0] ?? Infinity) <= at) this.#verifiedGap.endAt(this.#starts.shift() ?? at);
    this.#verifiedGap.beginAt(startedAt);
    // A write may have failed because the lane was switched off, which is no downtime.
    if (!acknowledged) return;
    this.#verifiedGap.extendTo(at, at > this.#faultAt);
    if (!isLost) this.#verifiedGap.endAt(at);
  }

  /** Starts a new `sinceFault` period. */
  recordFault(): void {
    this.#faultAt = Date.now();
    this.#sinceFault = zeroCounts();
    this.#acknowledgedGap.recordFault();
    this.#verifiedGap.recordFault();
  }

  /** The time during which the lane was disabled or connecting is not a gap. */
  recordStart(): void {
    this.#starts.push(Date.now());
    this.#acknowledgedGap.endAt(performance.now());
  }

  /** Operations that were hung when the lane stopped never get a reply, so they stay in the total. */
  recordStop(hung: number): void {
    this.#hungAtStops += hung;
  }

  /** Discards the gaps so far. */
  resetGaps(): void {
    this.#acknowledgedGap.totalMs = this.#verifiedGap.totalMs = 0;
    this.#verifiedGap.endAt(Date.now());
    this.#acknowledgedGap.endAt(performance.now());
  }

  /** Extends the current gap. `pendingSince` is the start of the oldest pending operation. */
  updateGap(pendingSince: number = Infinity): void {
    this.#acknowledgedGap.beginAt(pendingSince);
    this.#acknowledgedGap.extendTo(performance.now());
  }

  /** The counts, combined with the current numbers of hung and unverified operations. */
  totals({ hung, unverified }: Pick<Totals, 'hung' | 'unverified'>): LaneTotals {
    const toTotals = ({ hits, misses, ...counts }: Counts, period: 'totalMs' | 'sinceFaultMs'): Totals => ({
      ...counts,
      longestGapMs: Math.max(this.#acknowledgedGap[period], this.#verifiedGap[period]),
      hung,
      // Writes are verified oldest first, so any further unverified writes are from before the fault.
      unverified: Math.min(unverified, counts.acknowledged),
      ...(this.#kind === 'cache' ? { cache: { hits, misses } } : {}),
    });
    return {
      totals: { ...toTotals(this.#total, 'totalMs'), hung: hung + this.#hungAtStops },
      sinceFault: toTotals(this.#sinceFault, 'sinceFaultMs'),
    };
  }

  get #both(): readonly Counts[] {
    return [this.#total, this.#sinceFault];
  }
}

function countLoss(counts: Counts, at: number): void {
  counts.lost += 1;
  counts.lostAt = { first: counts.lostAt?.first ?? at, last: at };
}

function zeroCounts(): Counts {
  return { acknowledged: 0, failed: 0, lost: 0, hits: 0, misses: 0 };
}
