import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '@switchmaster/testing';

/** The cache under load: a Keyv, or a store of cache-manager. */
export interface LoadedCache {
  get(key: string): Promise<unknown>;
  set(key: string, value: string): Promise<unknown>;
  delete(key: string): Promise<unknown>;
}

export type Operation = 'get' | 'set' | 'delete';

/** One operation. `at` is a `performance.now()` timestamp. */
export interface Sample {
  readonly operation: Operation;
  readonly at: number;
  readonly tookMs: number;
}

export interface LoadReport {
  /** All operations. One that never settled is counted until the load was stopped. */
  readonly samples: readonly Sample[];
  /** The timestamps of cache hits. */
  readonly hits: readonly number[];
  readonly misses: readonly number[];
  /** Keys that were read after their `delete()` had ended. */
  readonly deletedButServed: readonly string[];
  readonly deleted: number;
  readonly rejected: number;
  readonly pending: number;
}

const hotKeys = 200;

/**
 * Runs `perSecond` cache operations per second: read-through of hot keys, writes, deletes, and reads of deleted keys.
 */
export class Load {
  readonly #cache: LoadedCache;
  readonly #samples: Sample[] = [];
  readonly #hits: number[] = [];
  readonly #misses: number[] = [];
  readonly #written: string[] = [];
  readonly #deleted: string[] = [];
  readonly #served = new Set<string>();
  readonly #pending = new Map<number, { operation: Operation; at: number }>();
  readonly #running: Promise<void>;
  #rejected = 0;
  #count = 0;
  #stopped = false;

  constructor(cache: LoadedCache, perSecond: number) {
    this.#cache = cache;
    this.#running = this.#run(perSecond);
  }

  /** Whether every hot key is cached: each has been read again since the last miss. */
  get isWarm(): boolean {
    const lastMissAt = this.#misses.at(-1) ?? Infinity;
    return this.#hits.filter((at) => at > lastMissAt).length >= hotKeys;
  }

  async stop(): Promise<LoadReport> {
    this.#stopped = true;
    await this.#running;
    const now = performance.now();
    const pending = [...this.#pending.values()].map(({ operation, at }) => ({
      operation,
      at,
      tookMs: now - at,
    }));
    return {
      samples: [...this.#samples, ...pending],
      hits: this.#hits,
      misses: this.#misses,
      deletedButServed: [...this.#served],
      deleted: this.#deleted.length,
      rejected: this.#rejected,
      pending: pending.length,
    };
  }

  async #run(perSecond: number): Promise<void> {
    const from = performance.now();
    for (let issued = 0; !this.#stopped; await sleep(2)) {
      const due = ((performance.now() - from) * perSecond) / 1000;
      for (; issued < due; issued++) this.#issue(issued);
    }
    // Wait for the last operations. Any that remain are reported as pending.
    await until(() => this.#pending.size === 0).catch(() => {});
  }

  #issue(count: number): void {
    const slot = count % 20;
    const deleted = this.#deleted[Math.floor(Math.random() * this.#deleted.length)];
    const written = slot === 0 ? this.#written.shift() : undefined;
    if (written !== undefined) void this.#delete(written);
    else if (slot < 3) void this.#write(`once:${count}`);
    else if (slot < 8 && deleted !== undefined) void this.#readDeleted(deleted);
    else void this.#readThrough(`hot:${count % hotKeys}`);
  }

  async #readThrough(key: string): Promise<void> {
    const at = performance.now();
    const value = await this.#call('get', () => this.#cache.get(key));
    if (value === undefined) {
      this.#misses.push(at);
      await this.#call('set', () => this.#cache.set(key, `value of ${key}`));
    } else this.#hits.push(performance.now());
  }

  async #write(key: string): Promise<void> {
    await this.#call('set', () => this.#cache.set(key, 'to be deleted'));
    this.#written.push(key);
  }

  async #delete(key: string): Promise<void> {
    await this.#call('delete', () => this.#cache.delete(key));
    this.#deleted.push(key);
  }

  async #readDeleted(key: string): Promise<void> {
    const value = await this.#call('get', () => this.#cache.get(key));
    if (value !== undefined) this.#served.add(key);
  }

  async #call(operation: Operation, run: () => Promise<unknown>): Promise<unknown> {
    const id = this.#count++;
    const at = performance.now();
    this.#pending.set(id, { operation, at });
    try {
      return await run();
    } catch {
      this.#rejected++;
      return undefined;
    } finally {
      this.#pending.delete(id);
      this.#samples.push({ operation, at, tookMs: performance.now() - at });
    }
  }
}
