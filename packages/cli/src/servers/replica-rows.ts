import { formatAddress } from '@switchmaster/core';
import { list } from '../terminal/format.ts';
import { parseFields, type Row } from './replies.ts';

/*
 * What a node's `INFO` says about its replicas. `state=online` does not prove that a replica has the data: it may
 * still be loading the snapshot, and a dead connection stays listed until `repl-timeout`.
 */

/** Replicas acknowledge their offset every second. */
export const maxLagSeconds = 3;

/** Parses the fields `slave0`, `slave1`… */
export function parseReplicaRows(info: Row): Row[] {
  return [...info].filter(([field]) => /^slave\d+$/.test(field)).map(([, value]) => parseFields(value));
}

/** Whether the node has finished sending its snapshot. */
export function isOnline(row: Row): boolean {
  return row.get('state') === 'online';
}

/** Whether the replica has loaded the snapshot. Until then its offset is 0, which is in sync only with a master at 0. */
export function isSynchronized(row: Row, masterInfo: Row): boolean {
  return isOnline(row) && (row.get('offset') !== '0' || masterInfo.get('master_repl_offset') === '0');
}

/** The addresses of the replicas that are in a full synchronization. */
export function unsynchronizedReplicas(masterInfo: Row): string[] {
  return parseReplicaRows(masterInfo)
    .filter((row) => !isSynchronized(row, masterInfo))
    .map((row) => formatAddress({ host: row.get('ip') ?? '', port: Number(row.get('port')) }));
}

/** Whether the node has recently received anything from the replica. */
export function isResponsive(row: Row): boolean {
  return Number(row.get('lag')) < maxLagSeconds;
}

/** Whether the row shows a synchronized replica that is still connected. */
export function isReplicating(row: Row, masterInfo: Row): boolean {
  return isSynchronized(row, masterInfo) && isResponsive(row);
}

export function describeRunningSync(replicas: readonly string[]): string | undefined {
  if (replicas.length === 0) return undefined;
  return `a full synchronization of ${list(replicas)} is still running; wait for it before you stop a node`;
}
