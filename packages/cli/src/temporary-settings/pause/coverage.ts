import { formatAddress } from '@switchmaster/core';
import {
  countedSentinels,
  isQueryable,
  monitoringSentinels,
  type SentinelSnapshot,
  type Snapshot,
} from '../../snapshot/snapshot.ts';
import { toNumber } from '../../servers/replies.ts';

/** The sentinels that may monitor the master, but whose settings could not be read. */
export interface UncheckedSentinels {
  readonly count: number;
  /** For messages. One label stands for all sentinels whose addresses are unknown. */
  readonly labels: readonly string[];
}

const requiredCommands = ['SENTINEL GET-MASTER-ADDR-BY-NAME', 'SENTINEL MASTER'];

/** The sentinels whose settings for the master are known. */
export function checkedSentinels(snapshot: Snapshot): SentinelSnapshot[] {
  return monitoringSentinels(snapshot).filter((one) => deniedCommand(one) === undefined);
}

export function uncheckedSentinels(snapshot: Snapshot): UncheckedSentinels {
  const sentinels = countedSentinels(snapshot);
  const labels = sentinels.flatMap((one) => {
    const denied = deniedCommand(one);
    if (denied !== undefined) return `${formatAddress(one.address)} (${denied} is denied)`;
    return isQueryable(one) ? [] : formatAddress(one.address);
  });
  const total = sentinelCount(snapshot);
  const unlisted = total - sentinels.length;
  const others = `${unlisted} of the ${total} sentinels (SENTINEL SENTINELS is denied, so pass each with --sentinel)`;
  return { count: labels.length + unlisted, labels: unlisted > 0 ? [...labels, others] : labels };
}

/** Includes the sentinels that were not discovered, because `SENTINEL SENTINELS` is denied. */
export function sentinelCount(snapshot: Snapshot): number {
  const sentinels = countedSentinels(snapshot);
  const counts = sentinels
    .filter(({ deniedCommands }) => deniedCommands.includes('SENTINEL SENTINELS'))
    .map(({ master }) => (toNumber(master.get('num-other-sentinels')) ?? 0) + 1);
  return Math.max(sentinels.length, ...counts);
}

function deniedCommand({ deniedCommands }: SentinelSnapshot): string | undefined {
  return requiredCommands.find((command) => deniedCommands.includes(command));
}
