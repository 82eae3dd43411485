import { isReply, unknown, type Guard } from './breaker/guard.ts';
import type { Journal } from './journal/journal.ts';
import type { Layout } from './layout/layout.ts';
import type { Fill, Memory } from './memory.ts';
import { clear, mostKeys, scan } from './redis/scan.ts';

export interface EntriesOptions {
  readonly guard: Guard;
  readonly journal: Journal;
  readonly layout: Layout;
  readonly memory: Memory | undefined;
  readonly readTimeoutMs: number;
  readonly writeTimeoutMs: number;
  readonly clearTimeoutMs: number;
}

/** A text to store, and its ttl in milliseconds, if it has one. */
export interface Write {
  readonly name: string;
  readonly value: string;
  readonly ttlMs: string | undefined;
}

/**
 * Up to this number, each value has a command of its own: the values may be long, and a deadline counts from the last
 * answer.
 */
const fewValues = 32;

/**
 * Reads and writes entries in memory, in Redis, and in the journal if Redis cannot be trusted. `read()`, `write()` and
 * `deleteOne()` are not `async`, which takes more memory while they wait: cache-manager calls them for each of many
 * keys.
 */
export class Entries {
  readonly #options: EntriesOptions;
  readonly counts = { hits: 0, misses: 0, stale: 0 };

  constructor(options: EntriesOptions) {
    this.#options = options;
  }

  /** The value, `undefined` for a miss. */
  read(name: string): Promise<string | undefined> {
    const { guard, journal, layout, memory, readTimeoutMs } = this.#options;
    const kept = this.#kept(name);
    if (kept !== undefined || journal.fences(name)) return Promise.resolve(this.#serve(name, kept));
    const fill = memory?.beginFill(name);
    const serve = (text: unknown): string | undefined => this.#serve(name, this.#take(name, text, fill));
    if (!layout.values) return guard.requestFor(['GET', name], readTimeoutMs, serve);
    const reply = guard.request(['GET', name], readTimeoutMs);
    return reply.then((stored) => this.#unpack(name, stored)).then(serve);
  }

  async readMany(names: readonly string[]): Promise<(string | undefined)[]> {
    const { journal } = this.#options;
    const found = names.map((name) => this.#kept(name));
    const missing: number[] = [];
    for (const [at, name] of names.entries()) {
      if (found[at] === undefined && !journal.fences(name)) missing.push(at);
    }
    await this.#inBatches(missing, async (batch) => {
      const values = await this.#readBatch(batch.map((at) => names[at] ?? ''));
      for (const [i, at] of batch.entries()) found[at] = values[i];
    });
    return names.map((name, at) => this.#serve(name, found[at]));
  }

  async exists(name: string): Promise<boolean> {
    const { guard, journal, readTimeoutMs } = this.#options;
    if (journal.fences(name)) return false;
    if (!guard.isClosed && this.#isInMemory(name)) return true;
    const reply = await guard.request(['EXISTS', name], readTimeoutMs);
    return isReply(reply) ? Number(reply) > 0 : !guard.isClosed && this.#isInMemory(name);
  }

  /**
   * Whether Redis has the value now. If nobody knows, the key will be deleted. If the write was not executed, the old
   * value stays.
   */
  write(write: Write): Promise<boolean> {
    const { journal, memory, guard, writeTimeoutMs } = this.#options;
    memory?.written(write.name, write.value, performance.now());
    const { mark } = journal;
    return guard.requestFor(this.#toSet(write), writeTimeoutMs, (reply) =>
      this.#written(write.name, mark, reply),
    );
  }

  async writeMany(writes: readonly Write[]): Promise<boolean[]> {
    const { journal, memory, guard, writeTimeoutMs } = this.#options;
    const now = performance.now();
    for (const { name, value } of writes) memory?.written(name, value, now);
    const { mark } = journal;
    const done: boolean[] = [];
    await this.#inBatches(writes, async (batch, from) => {
      const replies = await guard.requestAll(
        batch.map((write) => this.#toSet(write)),
        writeTimeoutMs,
      );
      for (const [at, { name }] of batch.entries()) done[from + at] = this.#written(name, mark, replies[at]);
    });
    return done;
  }

  /** Whether there was an entry. cache-manager's `mdel()` calls this for each of its keys. */
  deleteOne(name: string, prefix: string): Promise<boolean> {
    const { memory, guard, writeTimeoutMs } = this.#options;
    memory?.deleted(name);
    return guard.requestFor(
      ['UNLINK', name],
      writeTimeoutMs,
      (reply) => this.#unlinked([name], prefix, reply) > 0,
    );
  }

  /** How many of the entries there were. If too many deletes fail, the namespace with this `prefix` is cleared. */
  async delete(names: readonly string[], prefix: string): Promise<number> {
    const { memory } = this.#options;
    for (const name of names) memory?.deleted(name);
    if (names.length <= mostKeys) return await this.#unlink(names, prefix);
    const batches: Promise<number>[] = [];
    for (let at = 0; at < names.length; at += mostKeys) {
      batches.push(this.#unlink(names.slice(at, at + mostKeys), prefix));
    }
    return (await Promise.all(batches)).reduce((sum, count) => sum + count, 0);
  }

  async clear(prefix: string): Promise<void> {
    const { journal, memory, guard, clearTimeoutMs } = this.#options;
    memory?.clear();
    if (!guard.isClosed) return journal.clearFailed(prefix);
    const { mark } = journal;
    try {
      await clear(prefix, { ...this.#options, link: guard.link, limitMs: clearTimeoutMs });
      journal.cleared(prefix, performance.now(), mark);
    } catch (error) {
      guard.report(error, 'clear()');
      journal.clearFailed(prefix);
      void guard.flush();
    }
  }

  async *list(prefix: string): AsyncGenerator<[string, string], void> {
    const { guard, readTimeoutMs } = this.#options;
    if (guard.isOver) return;
    const options = { ...this.#options, link: guard.link, limitMs: readTimeoutMs };
    try {
      for await (const names of scan(prefix, options)) {
        const values = await this.readMany(names);
        for (const [at, name] of names.entries()) {
          const value = values[at];
          if (value !== undefined) yield [name, value];
        }
      }
    } catch (error) {
      guard.report(error, 'the iteration');
    }
  }

  /**
   * Two batches at a time keep the server busy and leave room for other commands in between. The first batches are
   * small, since only their answers show how long these values are.
   */
  async #inBatches<T>(items: readonly T[], run: (batch: T[], from: number) => Promise<void>): Promise<void> {
    const { link } = this.#options.guard;
    let next = 0;
    const goOn = async (): Promise<void> => {
      while (next < items.length) {
        const from = next;
        const batch = items.slice(from, from + Math.min(link.batchSize, Math.max(fewValues, from)));
        next += batch.length;
        await run(batch, from);
      }
    };
    await Promise.all([goOn(), goOn()]);
  }

  #toSet({ name, value, ttlMs }: Write): string[] {
    const stored = this.#options.layout.values?.pack(value) ?? value;
    return ttlMs === undefined ? ['SET', name, stored] : ['SET', name, stored, 'PX', ttlMs];
  }

  /** Whether the write that began at `mark` has stored the value. */
  #written(name: string, mark: number, reply: unknown): boolean {
    const { journal, guard, memory } = this.#options;
    if (isReply(reply)) journal.written(name, mark);
    else if (reply === unknown) {
      journal.writeFailed(name);
      void guard.flush();
    } else if (guard.isClosed) {
      // The server has refused the write, and readers still get the old value.
      memory?.deleted(name);
    }
    return isReply(reply);
  }

  async #readBatch(names: readonly string[]): Promise<(string | undefined)[]> {
    const { layout, memory } = this.#options;
    const fills = names.map((name) => memory?.beginFill(name));
    let replies = await this.#ask(names);
    if (layout.values) {
      replies = await Promise.all(replies.map((reply, at) => this.#unpack(names[at] ?? '', reply)));
    }
    return names.map((name, at) => this.#take(name, replies[at], fills[at]));
  }

  async #ask(names: readonly string[]): Promise<readonly unknown[]> {
    const { guard, readTimeoutMs } = this.#options;
    if (names.length <= fewValues) {
      return await guard.requestAll(
        names.map((name) => ['GET', name]),
        readTimeoutMs,
      );
    }
    const reply = await guard.request(['MGET', ...names], readTimeoutMs);
    return isReply(reply) ? (reply as unknown[]) : names.map(() => reply);
  }

  async #unlink(names: readonly string[], prefix: string): Promise<number> {
    const { guard, writeTimeoutMs } = this.#options;
    return this.#unlinked(names, prefix, await guard.request(['UNLINK', ...names], writeTimeoutMs));
  }

  #unlinked(names: readonly string[], prefix: string, reply: unknown): number {
    const { journal, guard } = this.#options;
    if (isReply(reply)) {
      journal.deleted(names, performance.now());
      return Number(reply);
    }
    for (const name of names) journal.deleteFailed(name, prefix);
    void guard.flush();
    return 0;
  }

  /** Keyv finds the time of expiry only in its own texts. With another layout, Redis has to say. */
  async #unpack(name: string, reply: unknown): Promise<unknown> {
    const { guard, layout, readTimeoutMs } = this.#options;
    const stored = asText(reply);
    if (stored === undefined) return reply;
    const left = await guard.request(['PTTL', name], readTimeoutMs);
    if (!isReply(left)) return left;
    const ttlMs = Number(left);
    // -1: it never expires. -2: it has expired since.
    if (ttlMs < -1) return undefined;
    return layout.values?.unpack(stored, ttlMs === -1 ? undefined : Date.now() + ttlMs);
  }

  /** The answer of Redis, or a miss if it cannot be trusted. */
  #take(name: string, reply: unknown, fill: Fill | undefined): string | undefined {
    const { journal, memory } = this.#options;
    const value = asText(reply);
    if (fill && !isReply(reply)) memory?.dropFill(fill);
    else if (fill) memory?.endFill(fill, value, performance.now());
    // Since the question, a delete of this key may have failed.
    return journal.fences(name) ? undefined : value;
  }

  #serve(name: string, value: string | undefined): string | undefined {
    const served = value ?? this.#stale(name);
    this.counts[served === undefined ? 'misses' : 'hits']++;
    return served;
  }

  /** The entries that memory has, without a question to Redis. */
  #kept(name: string): string | undefined {
    return this.#options.memory?.fresh(name, performance.now()) ?? this.#stale(name);
  }

  #isInMemory(name: string): boolean {
    const value = this.#options.memory?.stale(name, performance.now());
    return value !== undefined && !hasExpired(value);
  }

  #stale(name: string): string | undefined {
    const { guard, memory } = this.#options;
    if (guard.isClosed) return undefined;
    const value = memory?.stale(name, performance.now());
    if (value !== undefined) this.counts.stale++;
    return value;
  }
}

/** Keyv writes the time of expiry behind the value. It checks the time after `get()`, and not after `has()`. */
function hasExpired(text: string): boolean {
  const [, expires] = /"expires":(\d+)\}$/.exec(text) ?? [];
  return expires !== undefined && Number(expires) < Date.now();
}

/** Clients may be set to return buffers. */
function asText(reply: unknown): string | undefined {
  return typeof reply === 'string' ? reply : Buffer.isBuffer(reply) ? reply.toString() : undefined;
}
