import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { decodePause } from '@switchmaster/core/internal/cli';
import { duration } from '../../terminal/format.ts';
import { monitoringSentinels, type SentinelSnapshot, type Snapshot } from '../../snapshot/snapshot.ts';
import { temporaryDownAfterMs } from '../encoding.ts';
import { configuredDownAfter, currentDownAfter, savedSettings } from '../down-after.ts';

/** A change of `down-after-milliseconds` on one sentinel. */
export interface Change {
  readonly at: NodeAddress;
  readonly from: number;
  readonly to: number;
}

/** A pause that is in effect on at least one sentinel. */
export interface Pause {
  readonly lengthMs: number;
  /** The changes that end the pause. */
  readonly changes: readonly Change[];
}

/** A sentinel and its reply to `SENTINEL MASTER`. */
export type SentinelState = Pick<SentinelSnapshot, 'address' | 'id' | 'master'>;

export function pauseOf(snapshot: Snapshot): Pause | undefined {
  return findPause(monitoringSentinels(snapshot));
}

export function findPause(sentinels: readonly SentinelState[]): Pause | undefined {
  const changes = sentinels.filter(isPaused).map(({ address, master }) => {
    return { at: address, from: currentDownAfter(master), to: configuredDownAfter(master) };
  });
  if (changes.length === 0) return undefined;
  return { lengthMs: Math.max(...changes.map(({ from }) => decodePause(from)?.lengthMs ?? from)), changes };
}

/**
 * A sentinel also counts as paused if `switchmaster resume` was killed before it had restored the sentinel's settings.
 */
function isPaused(sentinel: SentinelState): boolean {
  const { master } = sentinel;
  if (decodePause(currentDownAfter(master))) return true;
  return savedSettings(master) !== undefined && !hasSwitchoverSetting(sentinel);
}

export function hasSwitchoverSetting({ master }: SentinelState): boolean {
  return currentDownAfter(master) === temporaryDownAfterMs;
}

export function formatSwitchoverSetting({ address }: SentinelState): string {
  return `sentinel ${formatAddress(address)} has the temporary setting of a switchover. If none is running, run "switchmaster repair"`;
}

/** The notice that every command prints during a pause. */
export function formatPause({ lengthMs }: Pick<Pause, 'lengthMs'>): string {
  return `The sentinels are paused: they wait ${duration(lengthMs)} before a failover. Run "switchmaster resume" to end the pause.`;
}
