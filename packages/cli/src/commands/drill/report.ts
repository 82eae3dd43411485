import { formatAddress, type LossEvent } from '@switchmaster/core';
import type { Colors, Output } from '../../terminal/output.ts';
import { bulletList } from '../../terminal/wrap.ts';
import type { ClientName } from './clients/index.ts';
import type { DrillResult } from './drill.ts';
import { type FaultName, faults } from './faults.ts';
import { ttlSeconds } from './keys.ts';
import type { DrillTarget } from './target.ts';

/** The result, as `--json` prints it. Durations are in milliseconds. */
export interface DrillReport {
  readonly fault: FaultName;
  readonly client: ClientName;
  readonly acknowledged: number;
  readonly lost: number;
  readonly failed: number;
  readonly hung: number;
  readonly longestGapMs: number;
  readonly errors: readonly string[];
  /** Bytes written by any client that only the old master has. `null` if unknown, and absent without a failover. */
  readonly leftBehindBytes?: number | null;
  /** Present if the fault did not take effect, or writes did not resume. */
  readonly reason?: string | undefined;
}

export function drillReport(
  fault: FaultName,
  client: ClientName,
  stats: DrillResult,
  loss: LossEvent | undefined,
): DrillReport {
  const { acked, lost, failed, hung, longestGapMs, errors, reason } = stats;
  const leftBehind = (fault === 'failover' || loss) && { leftBehindBytes: provenBytes(loss) };
  return {
    fault,
    client,
    acknowledged: acked,
    lost,
    failed,
    hung,
    longestGapMs,
    errors,
    ...leftBehind,
    reason,
  };
}

/** Until it is demoted, the old master can still accept writes, so only the final event proves that there were none. */
function provenBytes(loss: LossEvent | undefined): number | null {
  return loss?.bytes === undefined || (loss.bytes === 0 && !loss.final) ? null : loss.bytes;
}

export function hasFailed({ lost, hung, reason }: DrillReport): boolean {
  return lost > 0 || hung > 0 || reason !== undefined;
}

/** Describes the drill, for the confirmation prompt. */
export function describePlan(
  target: DrillTarget,
  { fault, client, rate, prefix }: { fault: FaultName; client: ClientName; rate: number; prefix: string },
  width: number,
): string {
  const parts = [
    `writes ${rate} keys per second with the client ${client}, under the prefix ${prefix}`,
    faults[fault].describe(target),
    `checks every acknowledged key on the master, then deletes the keys (they also expire after ${ttlSeconds / 60} minutes)`,
  ];
  return [
    `Drill on ${target.name} (master ${formatAddress(target.master)}). This command:`,
    '',
    ...bulletList(parts, width),
    '',
  ].join('\n');
}

export function render(report: DrillReport, { colors }: Output): string {
  const { acknowledged, lost, failed, hung, longestGapMs, errors, leftBehindBytes, reason } = report;
  const count = (value: number): string => value.toLocaleString('en-US').padStart(9);
  const bad = (value: number): string => (value > 0 ? colors.red(count(value)) : colors.green(count(value)));
  const leftBehind = (bytes: number | null): string =>
    bytes === null
      ? '  unknown  whether writes were left on the old master'
      : `${bad(bytes)}  bytes from any client that only the old master has`;
  return [
    `acknowledged ${count(acknowledged)}`,
    `lost         ${bad(lost)}  acknowledged to the drill, but missing on the master`,
    `failed       ${bad(failed)}  rejected by the client`,
    `hung         ${bad(hung)}  never got a reply`,
    `outage       ${count(longestGapMs)}  ms, the longest time without an acknowledgement`,
    ...(leftBehindBytes === undefined ? [] : [`left behind  ${leftBehind(leftBehindBytes)}`]),
    ...errors.map((error) => colors.dim(`             ${error}`)),
    ...(leftBehindBytes === undefined ? [] : [otherClients(leftBehindBytes, colors)]),
    ...(reason === undefined ? [] : [colors.red(`Failed: ${reason}. Run "switchmaster doctor".`)]),
  ].join('\n');
}

function otherClients(leftBehindBytes: number | null, colors: Colors): string {
  if (leftBehindBytes === 0) return 'Other clients have lost no writes.';
  const cause = leftBehindBytes === null ? 'may have accepted' : 'accepted';
  return colors.red(
    `Other clients may have lost writes: the old master ${cause} writes that the new master lacks.`,
  );
}
