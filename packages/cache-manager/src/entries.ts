import { isReply, type ProtectedConnection } from './breaker/protected-connection.ts';
import type { Journal } from './journal/journal.ts';
import type { Layout } from './layout/layout.ts';
import type { PendingRead, Memory } from './memory.ts';
import { lengthOf } from './redis/request.ts';
import { clear, maxKeysPerCommand, scan } from './redis/scan.ts';

export interface EntriesOptions {
  readonly connection: ProtectedConnection;
  readonly journal: Journal;
  readonly layout: Layout;
  readonly memory: Memory | undefined;
  readonly readTimeoutMs: number;
  readonly writeTimeoutMs: number;
  readonly clearTimeoutMs: number;
}

/** A serialized value and its TTL in milliseconds, if any. */
export interface Write {
  readonly name: string;
  /** The namespace's prefix, with which `name` begins. */
  readonly prefix: string;
  readonly value: string;
  readonly ttlMs: string | undefined;
}

/**
 * Up to this many keys are read with one `GET` each. Each reply postpones the timeout, so large values are less likely
 * to time out as separate replies than as one `MGET` reply.
 */
const maxSingleGets = 100;
/** The number of characters that one `MGET` should return at most. */
const maxReplyLength = 2 * 1024 * 1024;

/**
 * Reads and writes entries across the in-memory cache, Redis and the journal. `read()`, `write()` and `deleteOne()`
 * avoid `async` to save memory, because cache-manager calls them once per key in bulk operations.
 */
export class Entries {
  readonly #options: EntriesOptions;
  readonly counts = { hits: 0, misses: 0, stale: 0 };

  constructor(options: EntriesOptions) {
    this.#options = options;
  }

  /** Resolves with `undefined` on a miss. */
  read(name: string): Promise<string | undefined> {
    const { connection, journal, layout, memory, readTimeoutMs } = this.#options;
    const cached = this.#fromMemory(name);
    if (cached !== undefined || journal.isInvalid(name)) return Promise.resolve(this.#serve(name, cached));
    const pendingRead = memory?.beginRead(name);
    const serve = (text: unknown): string | undefined =>
      this.#serve(name, this.#acceptReply(name, text, pendingRead));
    if (!layout.values) return connection.requestFor(['GET', name], readTimeoutMs, serve);
    const reply = connection.request(['GET', name], readTimeoutMs);
    return reply.then((stored) => this.#unpack(name, stored)).then(serve);
  }

  async readMany(names: readonly string[]): Promise<(string | undefined)[]> {
    const { journal } = this.#options;
    const found = names.map((name) => this.#fromMemory(name));
    const missing: number[] = [];
    for (const [at, name] of names.entries()) {
      if (found[at] === undefined && !journal.isInvalid(name)) missing.push(at);
    }
    const values = await this.#readAll(missing.map((at) => names[at] ?? ''));
    for (const [i, at] of missing.entries()) found[at] = values[i];
    return names.map((name, at) => this.#serve(name, found[at]));
  }

  async exists(name: string): Promise<boolean> {
    const { connection, journal, readTimeoutMs } = this.#options;
    if (journal.isInvalid(name)) return false;
    if (!connection.isAvailable && this.#isInMemory(name)) return true;
    const reply = await connection.request(['EXISTS', name], readTimeoutMs);
    return isReply(reply) ? Number(reply) > 0 : !connection.isAvailable && this.#isInMemory(name);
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
    return await inBatches(writes, maxKeysPerCommand, (batch) =>
      connection
        .requestAll(
          batch.map((write) => this.#toSet(write)),
          writeTimeoutMs,
        )
        .then((results) => batch.map((write, at) => this.#recordWrite(write, mark, results[at]))),
    );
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
    const { journal, memory, connection, clearTimeoutMs } = this.#options;
    memory?.clear();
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

  async *list(prefix: string): AsyncGenerator<[string, string], void> {
    for await (const names of this.names(prefix)) {
      const values = await this.readMany(names);
      for (const [at, name] of names.entries()) {
        const value = values[at];
        if (value !== undefined) yield [name, value];
      }
    }
  }

  /** Yields the keys that match `prefix` followed by `glob`, a page at a time. An error is reported and ends the scan. */
  async *names(prefix: string, glob?: string): AsyncGenerator<readonly string[], void> {
    const { connection, journal, layout, readTimeoutMs } = this.#options;
    if (connection.isDisconnected) return;
    try {
      for await (const names of scan(
        prefix,
        { layout, queue: connection.queue, timeoutMs: readTimeoutMs },
        glob,
      )) {
        yield names.filter((name) => !journal.isInvalid(name));
      }
    } catch (error) {
      connection.report(error, 'SCAN');
    }
  }

  /** Takes at most two round trips. The values of the first determine the batch size of the second. */
  async #readAll(names: readonly string[]): Promise<(string | undefined)[]> {
    if (names.length === 0) return [];
    const first = await this.#readBatch(names.slice(0, maxSingleGets));
    const fitting = Math.ceil((maxReplyLength * first.length) / Math.max(1, lengthOf(first)));
    const size = Math.min(fitting, maxKeysPerCommand);
    return [
      ...first,
      ...(await inBatches(names.slice(maxSingleGets), size, (batch) => this.#readBatch(batch))),
    ];
  }

  #toSet({ name, value, ttlMs }: Write): string[] {
    const stored = this.#options.layout.values?.pack(value) ?? value;
    return ttlMs === undefined ? ['SET', name, stored] : ['SET', name, stored, 'PX', ttlMs];
  }

  /**
   * Records the result of a write, and returns whether the value was stored. `mark` is `journal.mark` at the
   * write's start.
   */
  #recordWrite({ name, prefix }: Write, mark: number, reply: unknown): boolean {
    const { journal, connection, memory } = this.#options;
    if (isReply(reply)) {
      journal.written(name, mark);
      return true;
    }
    journal.invalidate(name, prefix);
    void connection.flush();
    // Memory serves a value that Redis lacks only during an outage.
    if (connection.isAvailable) memory?.deleted(name);
    return false;
  }

  async #readBatch(names: readonly string[]): Promise<(string | undefined)[]> {
    const { layout, memory } = this.#options;
    const pendingReads = names.map((name) => memory?.beginRead(name));
    let replies = await this.#fetch(names);
    if (layout.values) {
      replies = await Promise.all(replies.map((reply, at) => this.#unpack(names[at] ?? '', reply)));
    }
    return names.map((name, at) => this.#acceptReply(name, replies[at], pendingReads[at]));
  }

  async #fetch(names: readonly string[]): Promise<readonly unknown[]> {
    const { connection, readTimeoutMs } = this.#options;
    if (names.length <= maxSingleGets) {
      return await connection.requestAll(
        names.map((name) => ['GET', name]),
        readTimeoutMs,
      );
    }
    const reply = await connection.request(['MGET', ...names], readTimeoutMs);
    return isReply(reply) ? (reply as unknown[]) : names.map(() => reply);
  }

  async #unlink(names: readonly string[], prefix: string): Promise<number> {
    const { connection, writeTimeoutMs } = this.#options;
    return this.#recordUnlink(names, prefix, await connection.request(['UNLINK', ...names], writeTimeoutMs));
  }

  #recordUnlink(names: readonly string[], prefix: string, reply: unknown): number {
    const { journal, connection } = this.#options;
    if (isReply(reply)) {
      journal.deleted(names, performance.now());
      return Number(reply);
    }
    for (const name of names) journal.invalidate(name, prefix);
    void connection.flush();
    return 0;
  }

  /**
   * Converts a value of another layout to a Keyv entry. Such values do not contain their expiry, so it is read with
   * `PTTL`.
   */
  async #unpack(name: string, reply: unknown): Promise<unknown> {
    const { connection, layout, readTimeoutMs } = this.#options;
    const stored = asString(reply);
    if (stored === undefined) return reply;
    const pttl = await connection.request(['PTTL', name], readTimeoutMs);
    if (!isReply(pttl)) return pttl;
    const ttlMs = Number(pttl);
    // -1: no expiry. -2: the key expired after the GET.
    if (ttlMs < -1) return undefined;
    return layout.values?.unpack(stored, ttlMs === -1 ? undefined : Date.now() + ttlMs);
  }

  /** Returns the value in a reply, or `undefined` if the journal has invalidated the key. */
  #acceptReply(name: string, reply: unknown, pendingRead: PendingRead | undefined): string | undefined {
    const { journal, memory } = this.#options;
    const value = asString(reply);
    if (pendingRead && !isReply(reply)) memory?.cancelRead(pendingRead);
    else if (pendingRead) memory?.completeRead(pendingRead, value, performance.now());
    // A delete of this key may have failed while the read was in flight.
    return journal.isInvalid(name) ? undefined : value;
  }

  #serve(name: string, value: string | undefined): string | undefined {
    const served = value ?? this.#stale(name);
    this.counts[served === undefined ? 'misses' : 'hits']++;
    return served;
  }

  #fromMemory(name: string): string | undefined {
    return this.#options.memory?.fresh(name, performance.now()) ?? this.#stale(name);
  }

  #isInMemory(name: string): boolean {
    const value = this.#options.memory?.stale(name, performance.now());
    return value !== undefined && !hasExpired(value);
  }

  #stale(name: string): string | undefined {
    const { connection, memory } = this.#options;
    if (connection.isAvailable) return undefined;
    const value = memory?.stale(name, performance.now());
    if (value !== undefined) this.counts.stale++;
    return value;
  }
}

/** Runs all batches at once, and returns their results in order. */
async function inBatches<T, Result>(
  items: readonly T[],
  size: number,
  run: (batch: T[]) => Promise<Result[]>,
): Promise<Result[]> {
  const batches: Promise<Result[]>[] = [];
  for (let at = 0; at < items.length; at += size) batches.push(run(items.slice(at, at + size)));
  return (await Promise.all(batches)).flat();
}

/** Whether a serialized Keyv entry has expired. Keyv checks the expiry in `get()`, but not in `has()`. */
function hasExpired(text: string): boolean {
  const [, expires] = /"expires":(\d+)\}$/.exec(text) ?? [];
  return expires !== undefined && Number(expires) < Date.now();
}

/** A client can be configured to return buffers. */
function asString(reply: unknown): string | undefined {
  return typeof reply === 'string' ? reply : Buffer.isBuffer(reply) ? reply.toString() : undefined;
}
