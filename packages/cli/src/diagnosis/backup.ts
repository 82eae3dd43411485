import { formatAddress } from '@switchmaster/core';
import type { NodeSnapshot, Snapshot } from '../snapshot/snapshot.ts';
import { type Backup, runAt } from './advice.ts';

const text = 'Back it up now, because it may have writes that the master lacks.';
const viaBgsave = 'BGSAVE there, and copy the file before the next synchronization overwrites it.';

/**
 * `BGSAVE` writes the file that the node's next synchronization overwrites, so `redis-cli --rdb` is preferred. A replica
 * without a link rejects that (`NOMASTERLINK`).
 */
export function backupOf({ address, role, info }: NodeSnapshot, { at }: Snapshot): Backup {
  if (role !== 'master' && info.get('master_link_status') !== 'up')
    return { text: `${text} Run ${viaBgsave}` };
  // With the time in its name, a later backup of the emptied node does not replace this one.
  const time = new Date(at).toISOString().replaceAll(/[-:]|\.\d+/g, '');
  const file = `backup-${formatAddress(address).replaceAll(/[^\w.-]/g, '-')}-${time}.rdb`;
  // A backup succeeds after a synchronization too. That changes a replica's replication ID, but not its role.
  const [check, expected] =
    role === 'master'
      ? [['ROLE'], 'master']
      : [['INFO', 'replication'], `master_replid:${info.get('master_replid')}`];
  return {
    text: `${text} The backup is in time if ${check.join(' ')} still shows "${expected}" afterwards. Otherwise, it may have the master's data instead. If SYNC is denied or renamed, run ${viaBgsave}`,
    commands: runAt([{ address }], ['--rdb', file], check),
  };
}
