import { setTimeout as sleep } from 'node:timers/promises';
import type { ServerConnection } from '@switchmaster/core/internal/cli';
import type { DrillTarget } from './target.ts';

/** The TTL of the test keys, in case they cannot be deleted. */
export const ttlSeconds = 900;

const batchSize = 500;

/** Tracks the keys that one drill writes, so that it deletes only those. */
export class DrillKeys {
  readonly prefix: string;
  readonly #written = new Set<string>();

  constructor(prefix: string) {
    this.prefix = prefix;
  }

  /** The number of keys that may have been written. */
  get count(): number {
    return this.#written.size;
  }

  /** Call this before a key is written. */
  track(key: string): void {
    if (!key.startsWith(this.prefix)) throw new Error(`${key} does not start with ${this.prefix}`);
    this.#written.add(key);
  }

  /** Deletes the keys on the master. Resolves with the number of keys that are left. */
  async remove(target: DrillTarget): Promise<{ readonly left: number; readonly error: Error | undefined }> {
    let error: Error | undefined;
    for (let tries = 0; tries < 5 && this.#written.size > 0; tries++) {
      if (tries > 0) await sleep(1000);
      error = await this.#removeOnce(target).catch((cause: unknown) => cause as Error);
    }
    return { left: this.#written.size, error };
  }

  async #removeOnce(target: DrillTarget): Promise<undefined> {
    const address = await target.resolver.master({ signal: AbortSignal.timeout(5000) });
    using master = await target.servers.connect('node', address);
    for (let keys = this.#nextBatch(); keys.length > 0; keys = this.#nextBatch()) {
      await master.request('UNLINK', ...keys);
      for (const key of keys) this.#written.delete(key);
    }
  }

  #nextBatch(): string[] {
    return [...this.#written].slice(0, batchSize);
  }
}

/** Reads the values of `keys`, with `null` for missing ones. */
export async function readMany(
  master: ServerConnection,
  keys: readonly string[],
): Promise<(string | null)[]> {
  const values = await master.request('MGET', ...keys);
  return Array.isArray(values) ? values.map((value) => (typeof value === 'string' ? value : null)) : [];
}
