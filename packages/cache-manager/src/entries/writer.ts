import { isReply } from '../breaker/protected-connection.ts';
import { isTagState } from '../layout/cacheable-tags.ts';
import { clear, maxKeysPerCommand } from '../redis/scan.ts';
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

  constructor(options: EntriesOptions) {
    this.#options = options;
  }

  /** Resolves with `true` if the value was stored. Otherwise the previous value is invalidated. */
  write(write: Write): Promise<boolean> {
    const { journal, memory, connection, writeTimeoutMs } = this.#options;
    memory?.written(write.name, write.value, performance.now());
    const { mark } = journal;
    return connection.requestFor(this.#toSet(write), writeTimeoutMs, (reply) =>
      this.#recordWrite(write, mark, reply),
    );
  }

  async writeMany(writes: readonly Write[]): Promise<boolean[]> {
    const { journal, memory, connection, writeTimeoutMs } = this.#options;
    const now = performance.now();
    for (const { name, value } of writes) memory?.written(name, value, now);
    const { mark } = journal;
    const writeBatch = async (batch: readonly Write[]): Promise<boolean[]> => {
      const replies = await connection.requestAll(
        batch.map((write) => this.#toSet(write)),
        writeTimeoutMs,
      );
      return batch.map((write, at) => this.#recordWrite(write, mark, replies[at]));
    };
    return await connection.track(() => inBatches(writes, maxKeysPerCommand, writeBatch));
  }

  /** Resolves with `true` if the key existed. */
  deleteOne(name: string, prefix: string): Promise<boolean> {
    const { memory, connection, writeTimeoutMs } = this.#options;
    memory?.deleted(name);
    return connection.requestFor(
      ['UNLINK', name],
      writeTimeoutMs,
      (reply) => this.#recordUnlink([name], prefix, reply) > 0,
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

  async clear(prefix: string): Promise<void> {
    const { memory, connection } = this.#options;
    memory?.clear();
    await connection.track(() => this.#clear(prefix));
    // A read during the scan can return a value that the scan deletes later.
    memory?.clear();
  }

  async #clear(prefix: string): Promise<void> {
    const { journal, connection, clearTimeoutMs } = this.#options;
    if (!connection.isAvailable) return journal.clearFailed(prefix);
    const { mark } = journal;
    try {
      await clear({ prefix }, { ...this.#options, queue: connection.queue, timeoutMs: clearTimeoutMs });
      journal.cleared({ prefix }, performance.now(), mark);
    } catch (error) {
      connection.report(error, 'clear()');
      journal.clearFailed(prefix);
      void connection.flush();
    }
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
    const { journal, connection, memory } = this.#options;
    if (isReply(reply)) {
      journal.written(name, mark);
      return true;
    }
    if (!isTagState(name)) journal.invalidate(name, prefix);
    void connection.flush();
    // Memory serves a value that Redis lacks only during an outage.
    if (connection.isAvailable) memory?.deleted(name);
    else memory?.keepOnly(name, value);
    return false;
  }

  async #unlink(names: readonly string[], prefix: string): Promise<number> {
    const { connection, writeTimeoutMs } = this.#options;
    return await connection.requestFor(['UNLINK', ...names], writeTimeoutMs, (reply) =>
      this.#recordUnlink(names, prefix, reply),
    );
  }

  #recordUnlink(names: readonly string[], prefix: string, reply: unknown): number {
    const { journal, connection, memory } = this.#options;
    if (isReply(reply)) {
      journal.deleted(names, performance.now());
      return Number(reply);
    }
    for (const name of names) {
      journal.invalidate(name, prefix);
      // A read may have returned the value while the delete was pending.
      memory?.deleted(name);
    }
    void connection.flush();
    return 0;
  }
}
