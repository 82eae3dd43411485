import { SwitchmasterError } from '@switchmaster/core';
import { clock } from '../clock.ts';
import { Failure } from '../breaker/failure.ts';
import { maxPendingPatterns } from '../journal/journal.ts';
import type { StaleRange } from '../journal/stale-range.ts';
import { entryOfRecord, isTagCounter, isTagState, versionOf } from '../layout/cacheable-tags.ts';
import { deletedInstead } from '../redis/request.ts';
import { deleteRanges, maxKeysPerCommand } from '../redis/scan.ts';
import { TagCounters } from '../redis/tag-counters.ts';
import { inBatches, type EntriesOptions } from './common.ts';

/** A serialized value and its TTL in milliseconds, if any. */
export interface Write {
  readonly name: string;
  /** The namespace's prefix, with which `name` begins. */
  readonly prefix: string;
  readonly value: string;
  readonly ttlMs: string | undefined;
}

/**
 * Writes and deletes entries in the in-memory cache and Redis, and records the results in the journal. `write()` and
 * `deleteOne()` avoid `async` to save memory, because cache-manager calls them once per key in bulk operations.
 */
export class EntryWriter {
  readonly #options: EntriesOptions;
  readonly #tagCounters: TagCounters;
  /** The highest mark of an operation whose failure has invalidated a key. */
  #lastFailedMark = 0;

  constructor(options: EntriesOptions) {
    this.#options = options;
    this.#tagCounters = new TagCounters((command) =>
      options.connection.request(command, options.writeTimeoutMs),
    );
  }

  /** Resolves with `true` if the value was stored. */
  write(write: Write): Promise<boolean> {
    const { journal, memory, connection, writeTimeoutMs } = this.#options;
    memory?.written(write.name, write.value, performance.now(), Number(write.ttlMs ?? Infinity));
    const mark = journal.nextMark();
    const command = this.#toSet(write);
    if (isTagCounter(write.name)) return connection.track(() => this.#raiseCounter(write, command, mark));
    const batch = [write];
    journal.beginWrites(batch, mark);
    const finish = (reply: unknown): boolean => {
      journal.endWrites(batch);
      const isStored = this.#recordWrite(write, mark, reply);
      this.#options.errors.throwIfEnabled(reply);
      return isStored;
    };
    return connection.requestFor(command, writeTimeoutMs, finish);
  }

  async writeMany(writes: readonly Write[]): Promise<boolean[]> {
    if (writes.some(({ name }) => isTagState(name)))
      return await Promise.all(writes.map((write) => this.write(write)));
    const { journal, memory, connection, errors, writeTimeoutMs } = this.#options;
    const now = performance.now();
    for (const { name, value, ttlMs } of writes) memory?.written(name, value, now, Number(ttlMs ?? Infinity));
    const mark = journal.nextMark();
    const writeBatch = async (batch: readonly Write[]): Promise<boolean[]> => {
      const commands = batch.map((write) => this.#toSet(write));
      journal.beginWrites(batch, mark);
      const replies = await connection.requestAll(commands, writeTimeoutMs);
      journal.endWrites(batch);
      const results = batch.map((write, at) => this.#recordWrite(write, mark, replies[at]));
      for (const reply of replies) errors.throwIfEnabled(reply);
      return results;
    };
    return await connection.track(() => inBatches(writes, maxKeysPerCommand, writeBatch));
  }

  /** Resolves with `true` if the key existed. */
  deleteOne(name: string, prefix: string): Promise<boolean> {
    const { journal, memory, connection, writeTimeoutMs } = this.#options;
    memory?.deleted(name);
    const mark = journal.nextMark();
    return connection.requestFor(
      ['UNLINK', name],
      writeTimeoutMs,
      (reply) => this.#recordUnlink([name], prefix, mark, reply) > 0,
    );
  }

  /** Resolves with the number of keys that existed. */
  async delete(names: readonly string[], prefix: string): Promise<number> {
    const { memory } = this.#options;
    for (const name of names) memory?.deleted(name);
    const counts = await inBatches(names, maxKeysPerCommand, async (batch) => [
      await this.#unlink(batch, prefix),
    ]);
    return counts.reduce((sum, count) => sum + count, 0);
  }

  /** Resolves with `true` if the keys were deleted, and with `false` if the journal will delete them. */
  async deleteRange(keys: StaleRange): Promise<boolean> {
    const { memory, connection, errors, journal } = this.#options;
    const range = { ...keys, start: journal.nextMark() };
    memory?.clear();
    return await connection.track(async () => {
      const failure = await this.#scanAndDelete(range);
      // A read during the scan can return a value that the scan deletes later.
      memory?.clear();
      if (!failure) return true;
      if (!journal.clearFailed(range)) throw tooManyPatternsError(failure.toError());
      void connection.flush();
      errors.throwIfEnabled(failure);
      return false;
    });
  }

  async #scanAndDelete(range: StaleRange): Promise<Failure | undefined> {
    const { journal, connection, layout, prefixes, clearTimeoutMs } = this.#options;
    const operation = range.glob === '*' ? 'clear()' : 'deleteByPattern()';
    if (!connection.isAvailable) await connection.waitForFailover();
    if (!connection.isAvailable) return new Failure(operation);
    const { mark } = journal;
    try {
      await deleteRanges([range], { layout, prefixes, queue: connection.queue, timeoutMs: clearTimeoutMs });
      journal.cleared(range, clock.now(), mark);
      return undefined;
    } catch (error) {
      connection.report(error, operation);
      return new Failure(operation, error);
    }
  }

  async #raiseCounter({ name, value }: Write, command: string[], mark: number): Promise<boolean> {
    const { journal, connection, errors, memory } = this.#options;
    const reply = await this.#tagCounters.raise(command);
    // Redis may have stored a higher version.
    memory?.deleted(name);
    // A counter in a custom format cannot be raised, and writing it again could lower it.
    const canRepeat = versionOf(value) !== undefined;
    if (!(reply instanceof Failure)) {
      if (canRepeat) journal.raised(name, mark);
      return true;
    }
    if (!canRepeat || !journal.counters.failed(name, journal.nextMark())) errors.reportAbandonedTag();
    void connection.flush();
    errors.throwIfEnabled(reply);
    return false;
  }

  #toSet({ name, value, ttlMs }: Write): string[] {
    const stored = this.#options.layout.values?.pack(value) ?? value;
    return ttlMs === undefined ? ['SET', name, stored] : ['SET', name, stored, 'PX', ttlMs];
  }

  /**
   * Records the result of a write, and returns whether the value was stored. `mark` is `journal.mark` at the
   * write's start.
   */
  #recordWrite({ name, prefix, value }: Write, mark: number, reply: unknown): boolean {
    const { journal, connection, errors, memory } = this.#options;
    if (!(reply instanceof Failure)) {
      journal.written(name, mark, prefix);
      if (reply === deletedInstead) {
        journal.unstored(name);
        memory?.deleted(name);
        return false;
      }
      // A flush would come after the caller's next write. If this delete fails, the key stays in the journal.
      if (journal.needsDelete(name, mark)) this.#unlink([name], prefix).catch(() => {});
      return true;
    }
    journal.unstored(name);
    // With `throwOnErrors`, the caller learns of the failure, and would take a deleted entry for one that never existed.
    // Without the record of its tags, an entry would ignore them.
    if (!errors.throwsOnErrors) this.#invalidate(entryOfRecord(name) ?? name, prefix, mark, 'write');
    void connection.flush();
    // Memory serves a value that Redis lacks only during an outage.
    if (connection.isAvailable || errors.throwsOnErrors) memory?.deleted(name);
    else memory?.keepOnly(name, value);
    return false;
  }

  async #unlink(names: readonly string[], prefix: string): Promise<number> {
    const { journal, connection, writeTimeoutMs } = this.#options;
    const mark = journal.nextMark();
    return await connection.requestFor(['UNLINK', ...names], writeTimeoutMs, (reply) =>
      this.#recordUnlink(names, prefix, mark, reply),
    );
  }

  #recordUnlink(names: readonly string[], prefix: string, mark: number, reply: unknown): number {
    const { journal, connection, errors, memory } = this.#options;
    // A record that is left over can only cause a miss. Deleting it later could leave a newer entry without its tags.
    const toRepeat = names.filter((name) => entryOfRecord(name) === undefined);
    if (!(reply instanceof Failure)) {
      // A delete replaces the failures of earlier operations. A later one may follow a write that has stored the key again.
      const hasLaterOneFailed = this.#lastFailedMark > mark;
      journal.deleted(toRepeat, clock.now(), hasLaterOneFailed ? mark : journal.mark, mark, prefix);
      return Number(reply);
    }
    for (const name of toRepeat) this.#invalidate(name, prefix, mark, 'delete');
    // A read may have returned the value while the delete was pending.
    for (const name of names) memory?.deleted(name);
    void connection.flush();
    errors.throwIfEnabled(reply);
    return 0;
  }

  #invalidate(name: string, prefix: string, mark: number, type: 'delete' | 'write'): void {
    this.#lastFailedMark = Math.max(this.#lastFailedMark, mark);
    this.#options.journal.invalidate(name, prefix, mark, type);
  }
}

function tooManyPatternsError(cause: SwitchmasterError): SwitchmasterError {
  const message = `deleteByPattern() failed and will not be retried, because ${maxPendingPatterns} patterns are already pending. Call it again when Redis is available, or call clear().`;
  return new SwitchmasterError(cause.code, message, { cause });
}
