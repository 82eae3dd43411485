import { SwitchmasterError } from '@switchmaster/core';
import { Failure } from '../breaker/failure.ts';
import { clock } from '../clock.ts';
import type { Journal } from './journal.ts';
import type { RequestQueue } from '../redis/request-queue.ts';
import { isForbidden, isFromWorkingMaster } from '../redis/server-errors.ts';
import { deleteRanges, maxKeysPerCommand, type ScanOptions } from '../redis/scan.ts';
import { TagCounters } from '../redis/tag-counters.ts';

/**
 * If the journal is empty, recovery deletes this dummy key, because only a successful write proves that the
 * node is a master.
 */
const probeKey = 'switchmaster:probe';

/** The script replaces the version with the one after the stored version. */
const raisedCounter = '{"value":1}';

export interface ReplayerOptions extends ScanOptions {
  readonly queue: RequestQueue;
  readonly journal: Journal;
  readonly onRejected: (error: SwitchmasterError) => void;
}

/** `refused`: the master refuses writes for now. `failed`: it is unavailable. In both cases, the keys stay in the journal. */
export type ReplayResult = 'done' | 'refused' | 'failed';

/** Deletes the journal's keys from Redis, and raises its counters. */
export class Replayer {
  readonly #options: ReplayerOptions;
  readonly #tagCounters: TagCounters;
  #clearing: Promise<void> | undefined;
  #count = 0;

  constructor(options: ReplayerOptions) {
    this.#options = options;
    this.#tagCounters = new TagCounters((command) =>
      options.queue
        .request(command, options.timeoutMs, true)
        .catch((error: unknown) => new Failure('SET', error)),
    );
  }

  /** The number of keys and ranges deleted so far. */
  get count(): number {
    return this.#count;
  }

  /**
   * Deletes the keys that are in the journal now, in one round trip. It does not wait for keys that are added meanwhile,
   * because writes keep timing out until the breaker closes. Ranges are then cleared in the background; until that
   * finishes, their keys are misses.
   */
  async replay(options: { readonly probe?: boolean } = {}): Promise<ReplayResult> {
    const { journal } = this.#options;
    // Taking each batch separately needs quadratic time, because a Map iterates over its deleted entries.
    const all = journal.take(Infinity);
    const batches: string[][] = options.probe === true && all.length === 0 ? [[]] : [];
    for (let at = 0; at < all.length; at += maxKeysPerCommand)
      batches.push(all.slice(at, at + maxKeysPerCommand));
    const [deleted, raised] = await Promise.all([
      Promise.all(batches.map((keys) => this.#unlink(keys))),
      Promise.all(journal.counters.pending().map((name) => this.#raise(name))),
    ]);
    if (worstOf(deleted) === 'done') void this.clearRanges();
    return worstOf([...deleted, ...raised]);
  }

  /** Deletes the journal's ranges, or waits for the scan that is already running. */
  clearRanges(): Promise<void> {
    this.#clearing ??= this.#clearAll().finally(() => (this.#clearing = undefined));
    return this.#clearing;
  }

  async #unlink(keys: readonly string[]): Promise<ReplayResult> {
    const { queue, journal, timeoutMs } = this.#options;
    try {
      await queue.request(['UNLINK', ...(keys.length > 0 ? keys : [probeKey])], timeoutMs, true);
      journal.settle(keys, 'done', clock.now());
      this.#count += keys.length;
      return 'done';
    } catch (error) {
      if (isForbidden(error)) {
        // One forbidden key fails the whole command.
        if (keys.length > 1 && /^NOPERM .*\bkeys?\b/.test(error.message))
          return worstOf(await Promise.all(keys.map((key) => this.#unlink([key]))));
        this.#discard(keys, error);
        return 'done';
      }
      journal.settle(keys, 'failed', clock.now());
      return isFromWorkingMaster(error) ? 'refused' : 'failed';
    }
  }

  async #raise(name: string): Promise<ReplayResult> {
    const { journal, layout } = this.#options;
    const { mark } = journal;
    const value = layout.values?.pack(raisedCounter) ?? raisedCounter;
    const reply = await this.#tagCounters.raise(['SET', name, value]);
    if (!(reply instanceof Failure)) {
      journal.raised(name, mark);
      this.#count++;
    } else if (isForbidden(reply.cause)) {
      journal.counters.discard(name);
      this.#discard([name], reply.cause);
    } else return isFromWorkingMaster(reply.cause) ? 'refused' : 'failed';
    return 'done';
  }

  #discard(keys: readonly string[], cause: unknown): void {
    const { journal, onRejected } = this.#options;
    journal.discard(keys);
    if (keys.length === 0) return;
    const message = `Redis rejected the deletion of ${keys.length} stale cache keys, so they may be served again: ${String(cause)}`;
    onRejected(new SwitchmasterError('AUTH_REFUSED', message, { cause }));
  }

  async #clearAll(): Promise<void> {
    const { journal } = this.#options;
    try {
      const { mark } = journal;
      const ranges = journal.ranges();
      await deleteRanges(ranges, { ...this.#options, deletable: (keys) => journal.deletable(keys) });
      for (const range of ranges) journal.cleared(range, clock.now(), mark);
      this.#count += ranges.length;
    } catch {
      // The ranges stay in the journal, so the next replay retries them.
    }
  }
}

function worstOf(results: readonly ReplayResult[]): ReplayResult {
  return results.includes('failed') ? 'failed' : results.includes('refused') ? 'refused' : 'done';
}
