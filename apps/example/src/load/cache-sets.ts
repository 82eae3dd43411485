import type { SwitchmasterStore } from '@switchmaster/cache-manager';
import type { Keyv } from 'keyv';
import type { LoggedWrite, WriteLog } from './write-log.ts';
import type { MasterConnection } from './workload.ts';
import { takeValues } from './write-workload.ts';

/** The store's namespace in the quotes module, and its separator. */
const keyPrefix = 'quotes::';
/** Verification may have to wait for longer than any TTL. */
const noExpiry = Infinity;

/** Stores new keys in the cache, as an application stores one-time codes, and verifies them on the master. */
export class CacheSets {
  /** Whether every `set()` must be stored. That holds in a planned failover, but in a crash a cache may miss. */
  mustBeStored = false;
  readonly #keyv: Keyv;
  #count = 0;

  constructor(keyv: Keyv) {
    this.#keyv = keyv;
  }

  /** A `set()` counts as acknowledged unless the store has reported a failure, even if it returns `false`. */
  async add(writeLog: WriteLog): Promise<void> {
    this.#count += 1;
    const value = String(this.#count);
    const key = `code:${value}`;
    const failures = this.#failures;
    const startedAt = Date.now();
    const acknowledged = (await this.#keyv.set(key, value, noExpiry)) || this.#failures === failures;
    writeLog.add({ key: keyPrefix + key, value, acknowledged, startedAt, at: Date.now() });
    if (!acknowledged && this.mustBeStored) throw new Error('The store reported that a set() has failed.');
  }

  /** Reads the master directly, because a read through the store can miss a value that is stored. */
  async verify(writes: readonly LoggedWrite[], master: MasterConnection): Promise<boolean[]> {
    const { mustBeStored } = this;
    const entries = await takeValues(writes, master);
    return entries.map((entry) => entry !== null || !mustBeStored);
  }

  get #failures(): number {
    const { failures, bypassed } = (this.#keyv.store as unknown as SwitchmasterStore).stats;
    return failures + bypassed;
  }
}
