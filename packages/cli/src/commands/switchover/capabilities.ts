import type { NodeAddress } from '@switchmaster/core';
import { addressKey } from '@switchmaster/core/internal';
import { type SentinelSnapshot, type Snapshot, monitoringSentinels } from '../../snapshot/snapshot.ts';
import { currentDownAfter } from '../../temporary-settings/down-after.ts';

/** Whether a sentinel can lead a failover: it reaches a quorum and is not in TILT mode. */
export function canLead({ info, quorumError }: SentinelSnapshot): boolean {
  return quorumError === undefined && info.get('sentinel_tilt') !== '1';
}

export function minDownAfter(snapshot: Snapshot): number {
  return Math.min(...monitoringSentinels(snapshot).map(({ master }) => currentDownAfter(master)));
}

export function isSameAddress(one: NodeAddress | undefined, other: NodeAddress | undefined): boolean {
  return one !== undefined && other !== undefined && addressKey(one) === addressKey(other);
}
