import { SwitchmasterError } from '@switchmaster/core';
import type { Journal } from './journal.ts';
import type { RequestQueue } from '../redis/request-queue.ts';
import { isPermanentServerError } from '../redis/server-errors.ts';
import { clear, maxKeysPerCommand, type ScanOptions } from '../redis/scan.ts';

/**
 * If the journal is empty, recovery deletes this dummy key, because only a successful write proves that the
 * node is a master.
 */
const probeKey = 'switchmaster:probe';

export interface ReplayerOptions extends ScanOptions {
  readonly queue: RequestQueue;
  readonly journal: Journal;
  readonly onRejected: (error: SwitchmasterError) => void;
}

/** Deletes the journal's keys from Redis. */
export class Replayer {
  readonly #options: ReplayerOptions;
  #clearing = false;
  #count = 0;

  constructor(options: ReplayerOptions) {
    this.#options = options;
  }

  /** The number of keys and namespaces deleted so far. */
  get count(): number {
    return this.#count;
  }

  /**
   * Resolves with `true` once all keys are deleted. Namespaces are then cleared in the background; until that finishes,
   * their keys are misses.
   */
  async replay(options: { readonly probe?: boolean } = {}): Promise<boolean> {
    const { journal } = this.#options;
    if (options.probe === true && !journal.hasKeys && !(await this.#unlink([]))) return false;
    while (journal.hasKeys) {
      if (!(await this.#unlink(journal.take(maxKeysPerCommand)))) return false;
    }
    void this.#clearAll();
    return true;
  }

  async #unlink(keys: readonly string[]): Promise<boolean> {
    const { queue, journal, timeoutMs } = this.#options;
    try {
      await queue.request(['UNLINK', ...(keys.length > 0 ? keys : [probeKey])], timeoutMs, true);
      journal.settle(keys, 'done', performance.now());
      this.#count += keys.length;
      return true;
    } catch (error) {
      const isRejected = isPermanentServerError(error);
      if (isRejected) this.#discard(keys, error);
      else journal.settle(keys, 'failed', performance.now());
      return isRejected;
    }
  }

  #discard(keys: readonly string[], cause: unknown): void {
    const { journal, onRejected } = this.#options;
    journal.discard(keys);
    if (keys.length === 0) return;
    const message = `Redis rejected the deletion of ${keys.length} stale cache keys, so they may be served again: ${String(cause)}`;
    onRejected(new SwitchmasterError('AUTH_REFUSED', message, { cause }));
  }

  async #clearAll(): Promise<void> {
    if (this.#clearing) return;
    this.#clearing = true;
    const { journal } = this.#options;
    try {
      for (const prefix of journal.clears()) {
        const { mark } = journal;
        await clear(prefix, this.#options);
        journal.cleared(prefix, performance.now(), mark);
        this.#count++;
      }
    } catch {
      // The namespace stays in the journal, so the next replay retries it.
    } finally {
      this.#clearing = false;
    }
  }
}
