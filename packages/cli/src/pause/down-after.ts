import type { ReconnectingConnection } from '../reconnecting-connection.ts';
import { type Row, toNumber, toRow } from '../replies.ts';
import { originalDownAfter } from '../switchover/temporary-settings.ts';

/*
 * `switchover` and `resume` briefly need values of `down-after-milliseconds` that cannot encode the original, as the
 * value of a pause does. They save the original in `parallel-syncs`, in the same `SENTINEL SET`, so that it survives a
 * kill of the process: 1000500001 stands for `down-after-milliseconds 5000` and `parallel-syncs 1`. Sentinel has no
 * other setting that can be read back and whose size does not affect whether or when it fails over.
 */

const marker = 1_000_000_000;
const syncsLimit = 100;

interface Saved {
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

/** The settings that `overrideDownAfter()` saved, if it did. */
export function savedSettings(master: Row): Saved | undefined {
  const code = (toNumber(master.get('parallel-syncs')) ?? 0) - marker;
  const saved = { downAfterMs: Math.floor(code / syncsLimit), parallelSyncs: code % syncsLimit };
  return canSave(saved) ? saved : undefined;
}

/** Sets a temporary value and saves the configured one. Returns the value that it replaced. */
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
  const code = marker + saved.downAfterMs * syncsLimit + saved.parallelSyncs;
  await set(sentinel, name, valueMs, canSave(saved) ? code : undefined);
  return currentDownAfter(master);
}

/** Sets the value, and restores `parallel-syncs` if it holds a saved one. */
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

/** Sentinel stores `parallel-syncs` in a 32-bit integer. */
function canSave({ downAfterMs, parallelSyncs }: Saved): boolean {
  const isInRange = downAfterMs > 0 && downAfterMs < marker / syncsLimit;
  return isInRange && parallelSyncs > 0 && parallelSyncs < syncsLimit;
}

async function set(
  sentinel: ReconnectingConnection,
  name: string,
  downAfterMs: number,
  parallelSyncs: number | undefined,
): Promise<void> {
  const more = parallelSyncs === undefined ? [] : ['parallel-syncs', parallelSyncs];
  await sentinel.request('SENTINEL', 'SET', name, 'down-after-milliseconds', downAfterMs, ...more);
}
