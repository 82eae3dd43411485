import { formatAddress, type LossEvent } from '@switchmaster/core';
import type { WriterStats } from '@switchmaster/testing';
import type { Output } from '../output.ts';
import { bulletList } from '../wrap.ts';
import type { ClientName } from './clients/index.ts';
import { type FaultName, faults } from './faults.ts';
import { ttlSeconds } from './keys.ts';
import type { DrillTarget } from './target.ts';

/** What `--json` writes. Durations are in milliseconds. */
export interface DrillReport {
  readonly fault: FaultName;
  readonly client: ClientName;
  readonly acknowledged: number;
  readonly lost: number;
  readonly failed: number;
  readonly hung: number;
  readonly longestGapMs: number;
  readonly errors: readonly string[];
  /** The size of the writes that only the old master has, from any client. `null` if unknown, absent without a failover. */
  readonly leftBehindBytes?: number | null;
}

export function drillReport(
  fault: FaultName,
  client: ClientName,
  stats: WriterStats,
  loss: LossEvent | undefined,
): DrillReport {
  const { acked, lost, failed, hung, longestGapMs, errors } = stats;
  const leftBehind = loss && { leftBehindBytes: loss.bytes ?? null };
  return { fault, client, acknowledged: acked, lost, failed, hung, longestGapMs, errors, ...leftBehind };
}

/** Describes the drill for the confirmation. */
export function describePlan(
  target: DrillTarget,
  { fault, client, rate, prefix }: { fault: FaultName; client: ClientName; rate: number; prefix: string },
  width: number,
): string {
  const parts = [
    `writes ${rate} keys a second with ${client}, all of which begin with ${prefix}`,
    faults[fault].describe(target),
    `looks every acknowledged key up on the master, and deletes them all (else they expire after ${ttlSeconds / 60} minutes)`,
  ];
  return [
    `Drill on ${target.name}, whose master is ${formatAddress(target.master)}:`,
    '',
    ...bulletList(parts, width),
    '',
  ].join('\n');
}

export function render(report: DrillReport, { colors }: Output): string {
  const { acknowledged, lost, failed, hung, longestGapMs, errors, leftBehindBytes } = report;
  const count = (value: number): string => value.toLocaleString('en-US').padStart(9);
  const bad = (value: number): string => (value > 0 ? colors.red(count(value)) : colors.green(count(value)));
  const leftBehind = (bytes: number | null): string =>
    bytes === null
      ? '  unknown  whether only the old master has writes of any client'
      : `${bad(bytes)}  bytes of writes, of any client, that only the old master has`;
  return [
    `acknowledged ${count(acknowledged)}`,
    `lost         ${bad(lost)}  acknowledged, and not on the master`,
    `failed       ${bad(failed)}  rejected by the client`,
    `hung         ${bad(hung)}  never answered`,
    `outage       ${count(longestGapMs)}  ms, the longest time without an acknowledgement`,
    ...(leftBehindBytes === undefined ? [] : [`left behind  ${leftBehind(leftBehindBytes)}`]),
    ...errors.map((error) => colors.dim(`             ${error}`)),
  ].join('\n');
}
