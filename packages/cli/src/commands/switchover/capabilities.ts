import type { NodeAddress } from '@switchmaster/core';
import { addressKey } from '@switchmaster/core/internal';
import { type SentinelSnapshot, type Snapshot, monitoringSentinels } from '../../snapshot/snapshot.ts';
import { currentDownAfter } from '../../temporary-settings/down-after.ts';
import { toNumber } from '../../servers/replies.ts';

/** Whether a sentinel can lead a failover: it reaches a quorum and is not in TILT mode. */
export function canLead({ info, quorumError }: SentinelSnapshot): boolean {
  return quorumError === undefined && info.get('sentinel_tilt') !== '1';
}

/** Whether a sentinel supports `SENTINEL FAILOVER … COORDINATED`, which was added in Valkey 9. */
export function canCoordinate({ info }: SentinelSnapshot): boolean {
  return (toNumber(info.get('valkey_version')?.split('.', 1)[0]) ?? 0) >= 9;
}

export function minDownAfter(snapshot: Snapshot): number {
  return Math.min(...monitoringSentinels(snapshot).map(({ master }) => currentDownAfter(master)));
}

export function isSameAddress(one: NodeAddress | undefined, other: NodeAddress | undefined): boolean {
  return one !== undefined && other !== undefined && addressKey(one) === addressKey(other);
}
