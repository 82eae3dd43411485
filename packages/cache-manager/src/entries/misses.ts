import { clock } from '../clock.ts';
import type { Journal } from '../journal/journal.ts';
import { RecentKeys } from '../journal/recent-keys.ts';

const maxKeys = 10_000;
/** A later `set()` may be unrelated to the miss, and must then replace what another process has stored meanwhile. */
const maxLoadMs = 2000;

/** The keys that Redis has just reported as absent. A `set()` of such a key is a fill: it stores what a loader has read. */
export class Misses {
  readonly #journal: Journal;
  readonly #misses = new RecentKeys<{ readonly at: number; readonly lastSequence: number }>(maxKeys);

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
}
