// Cacheable checks an entry by reading the record of its tags, and then their counters. It keeps the entry in its own memory
// even if Redis has not stored it, and takes an entry without a record for valid.

import { Failure } from '../breaker/failure.ts';
import { entryOfRecord, staleRecord, versionOf } from '../layout/cacheable-tags.ts';
import type { EntriesOptions } from './common.ts';

/** Corrects the state of Cacheable's tags for the writes that Redis lacks. */
export class TagReads {
  readonly #options: EntriesOptions;
  readonly #serialize: (value: unknown) => Promise<string>;

  constructor(options: EntriesOptions, serialize: (value: unknown) => Promise<string>) {
    this.#options = options;
    this.#serialize = serialize;
  }

  correct(
    names: readonly string[],
    values: readonly (string | undefined)[],
  ): Promise<(string | undefined)[]> {
    return Promise.all(names.map((name, at) => this.#correctOne(name, values[at])));
  }

  async #correctOne(name: string, stored: string | undefined): Promise<string | undefined> {
    const { journal } = this.#options;
    if (journal.counters.isPending(name)) return await this.#serialize((versionOf(stored ?? '') ?? 0) + 1);
    const entry = entryOfRecord(name);
    if (entry === undefined) return stored;
    const mayBeUnstored =
      journal.mayBeUnstored(entry) || (stored === undefined && journal.mayBeUnstored(name));
    return mayBeUnstored && (await this.#isAbsent(entry)) ? await this.#serialize(staleRecord) : stored;
  }

  /** Only proof counts, because Cacheable deletes a stale entry, and its memory should keep serving in an outage. */
  async #isAbsent(name: string): Promise<boolean> {
    const { connection, journal, readTimeoutMs } = this.#options;
    if (!connection.isAvailable) return false;
    if (await journal.isInvalid(name)) return true;
    const reply = await connection.request(['EXISTS', name], readTimeoutMs);
    return !(reply instanceof Failure) && Number(reply) === 0;
  }
}
