import { NotSavedError, type ReconnectingConnection } from '../servers/reconnecting-connection.ts';
import { type Row, toNumber, toRow } from '../servers/replies.ts';
import { originalDownAfter } from './encoding.ts';

/*
 * Reads and changes a sentinel's `down-after-milliseconds` so that the user's value can always be restored, even if
 * this process is killed.
 *
 * `switchmaster pause` encodes the user's value in the digits of the large value that it sets. `switchover` and
 * `resume` need specific temporary values, which leave no digits for that. They store the user's value in the setting
 * `parallel-syncs` instead, in the same `SENTINEL SET` command. For example, `parallel-syncs 1000500001` means that the
 * user configured `down-after-milliseconds 5000` and `parallel-syncs 1`.
 *
 * `parallel-syncs` is used because it is the only Sentinel setting that can be read back and that does not affect
 * whether or when a failover starts.
 */

const encodingBase = 1_000_000_000;
const parallelSyncsLimit = 100;

interface SavedSettings {
  readonly downAfterMs: number;
  readonly parallelSyncs: number;
}

/** The current `down-after-milliseconds` in a reply to `SENTINEL MASTER`. */
export function currentDownAfter(master: Row): number {
  return toNumber(master.get('down-after-milliseconds')) ?? 0;
}

/** The value that the user configured, before any temporary change by switchmaster. */
export function configuredDownAfter(master: Row): number {
  return savedSettings(master)?.downAfterMs ?? originalDownAfter(currentDownAfter(master));
}

/** The user's settings that `overrideDownAfter()` stored in `parallel-syncs`, or `undefined` if none are stored. */
export function savedSettings(master: Row): SavedSettings | undefined {
  const encoded = (toNumber(master.get('parallel-syncs')) ?? 0) - encodingBase;
  const saved = {
    downAfterMs: Math.floor(encoded / parallelSyncsLimit),
    parallelSyncs: encoded % parallelSyncsLimit,
  };
  return canSave(saved) ? saved : undefined;
}

/**
 * Sets a temporary `down-after-milliseconds`, and stores the user's value in `parallel-syncs`. Returns the previous
 * `down-after-milliseconds`.
 */
export async function overrideDownAfter(
  sentinel: ReconnectingConnection,
  name: string,
  valueMs: number,
): Promise<number> {
  const master = await queryMaster(sentinel, name);
  const saved = savedSettings(master) ?? {
    downAfterMs: configuredDownAfter(master),
    parallelSyncs: toNumber(master.get('parallel-syncs')) ?? 0,
  };
  const encoded = encodingBase + saved.downAfterMs * parallelSyncsLimit + saved.parallelSyncs;
  await set(sentinel, name, valueMs, canSave(saved) ? encoded : undefined);
  return currentDownAfter(master);
}

/** Sets `down-after-milliseconds`. Also restores `parallel-syncs` if `overrideDownAfter()` has changed it. */
export async function setDownAfter(
  sentinel: ReconnectingConnection,
  name: string,
  valueMs: number,
): Promise<void> {
  await set(sentinel, name, valueMs, savedSettings(await queryMaster(sentinel, name))?.parallelSyncs);
}

export async function queryMaster(sentinel: ReconnectingConnection, name: string): Promise<Row> {
  return toRow(await sentinel.request('SENTINEL', 'MASTER', name));
}

/** Whether both settings can be encoded in `parallel-syncs`, which Sentinel stores as a 32-bit integer. */
function canSave({ downAfterMs, parallelSyncs }: SavedSettings): boolean {
  const isInRange = downAfterMs > 0 && downAfterMs < encodingBase / parallelSyncsLimit;
  return isInRange && parallelSyncs > 0 && parallelSyncs < parallelSyncsLimit;
}

async function set(
  sentinel: ReconnectingConnection,
  name: string,
  downAfterMs: number,
  parallelSyncs: number | undefined,
): Promise<void> {
  const extraArgs = parallelSyncs === undefined ? [] : ['parallel-syncs', parallelSyncs];
  try {
    await sentinel.request('SENTINEL', 'SET', name, 'down-after-milliseconds', downAfterMs, ...extraArgs);
  } catch (error) {
    // The settings are in effect until the sentinel restarts, which is enough for a temporary change.
    if (!(error instanceof NotSavedError)) throw error;
  }
}
