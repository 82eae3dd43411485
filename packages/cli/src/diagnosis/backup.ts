import { formatAddress } from '@switchmaster/core';
import type { NodeSnapshot, Snapshot } from '../snapshot/snapshot.ts';
import type { Backup } from './advice.ts';

const text = 'Back it up now, because it may have writes that the master lacks.';

/**
 * `BGSAVE` writes the file that the node's next synchronization overwrites, so `redis-cli --rdb` is preferred. A replica
 * without a link rejects that (`NOMASTERLINK`).
 */
export function backupOf({ address, role, info }: NodeSnapshot, { at }: Snapshot): Backup {
  if (role !== 'master' && info.get('master_link_status') !== 'up')
    return {
      text: `${text} Run BGSAVE there, and copy the file before the next synchronization overwrites it.`,
    };
  // With the time in its name, a later backup of the emptied node does not replace this one.
  const time = new Date(at).toISOString().replaceAll(/[-:]|\.\d+/g, '');
  const file = `backup-${formatAddress(address).replaceAll(/[^\w.-]/g, '-')}-${time}.rdb`;
  return { text, command: { at: address, args: ['--rdb', file] } };
}
