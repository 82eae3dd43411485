import type { Totals } from '../page/messages.ts';

/** The counts of operations. */
export type Countable = 'acknowledged' | 'failed' | 'lost' | 'hits' | 'misses';

interface Counts extends Record<Countable, number> {
  longestGapMs: number;
  lastFailure?: string;
}

export interface TwoTotals {
  readonly totals: Totals;
  readonly sinceFault: Totals;
}

/** A lost write counts for a fault even if it was acknowledged this long before the fault. */
const replicationMs = 1000;

/** Counts the outcomes of a lane's operations, since the start and since the latest fault. */
export class Tally {
  readonly #total = nothing();
  #sinceFault = nothing();
  #faultAt = 0;
  #acknowledgedAtMs = 0;

  count(what: Countable): void {
    for (const counts of this.#both) counts[what] += 1;
  }

  acknowledge(): void {
    this.count('acknowledged');
    this.noteGap();
    this.beginGap();
  }

  fail(error: unknown): void {
    this.count('failed');
    const lastFailure = error instanceof Error ? error.message : String(error);
    for (const counts of this.#both) counts.lastFailure = lastFailure;
  }

  /** Counts acknowledged writes that the master lacks. */
  noteLost(acknowledgedAt: readonly number[]): void {
    this.#total.lost += acknowledgedAt.length;
    this.#sinceFault.lost += acknowledgedAt.filter((at) => at > this.#faultAt - replicationMs).length;
  }

  /** Resets the counts since the latest fault. */
  noteFault(): void {
    this.#faultAt = Date.now();
    this.#sinceFault = nothing();
  }

  /** From now on, the time without an acknowledgement counts. */
  beginGap(): void {
    this.#acknowledgedAtMs = performance.now();
  }

  noteGap(): void {
    const gapMs = performance.now() - this.#acknowledgedAtMs;
    for (const counts of this.#both) counts.longestGapMs = Math.max(counts.longestGapMs, gapMs);
  }

  /** The counts, with the figures of this moment. */
  totals(now: Pick<Totals, 'hung' | 'unverified'>, kind: 'writes' | 'cache'): TwoTotals {
    const of = ({ hits, misses, ...counts }: Counts): Totals => ({
      ...counts,
      ...now,
      ...(kind === 'cache' ? { cache: { hits, misses } } : {}),
    });
    return { totals: of(this.#total), sinceFault: of(this.#sinceFault) };
  }

  get #both(): readonly Counts[] {
    return [this.#total, this.#sinceFault];
  }
}

function nothing(): Counts {
  return { acknowledged: 0, failed: 0, lost: 0, hits: 0, misses: 0, longestGapMs: 0 };
}
