import { clock } from '../clock.ts';
import type { Call } from '../journal/call.ts';
import type { Journal } from '../journal/journal.ts';
import { RecentKeys } from '../journal/recent-keys.ts';
import { entryOfRecord } from '../layout/cacheable-tags.ts';

const maxKeys = 10_000;
/** A later `set()` may be unrelated to the miss, and must then replace what another process has stored meanwhile. */
const maxLoadMs = 2000;

/**
 * A fill is a `set()` of a key that Redis has just reported as absent: it stores what a loader has read. While it waits
 * for a hold, another process may store a newer value, so it is then sent with `NX`.
 */
export class Fills {
  /**
   * Cacheable replaces the record of an entry's tags after each `set()`. If the previous value had stayed, that could make
   * it valid again. So with tags, no fill is skipped.
   */
  usesTags = false;
  readonly #journal: Journal;
  readonly #misses = new RecentKeys<{ readonly at: number; readonly lastSequence: number }>(maxKeys);
  /** The fills that have found a value. */
  readonly #skipped = new RecentKeys<Call>(maxKeys);

  constructor(journal: Journal) {
    this.#journal = journal;
  }

  /** @param lastSequence The `sequence` of the last call before the read. */
  replied(key: string, exists: boolean, lastSequence: number): void {
    if (exists) this.#misses.take(key);
    else this.#misses.set(key, { at: clock.now(), lastSequence });
  }

  /** Whether a write of `key` that begins now is a fill. Only the first write after a miss is one. */
  takeFill(key: string): boolean {
    const miss = this.#misses.take(key);
    if (!miss || clock.now() - miss.at > maxLoadMs) return false;
    const { stale, recent } = this.#journal;
    return !stale.isBeingWritten(key) && !recent.isWrittenAfter(key, miss.lastSequence);
  }

  /** Whether a fill that is sent now may leave a value in place. A stale one is not newer. */
  maySkip(key: string): boolean {
    return !this.usesTags && this.#journal.stale.includes(key) === false;
  }

  skipped(key: string, call: Call): void {
    this.#skipped.set(key, call);
  }

  /** Returns whether the entry has become stale, because its fill was skipped before the tags were first used. */
  recordChanges(record: string): boolean {
    this.usesTags = true;
    const entry = entryOfRecord(record) ?? record;
    const call = this.#skipped.take(entry);
    if (call) this.#journal.stale.add(entry, call);
    return call !== undefined;
  }
}
