import { decodePause, decodeRaisedDownAfter } from '@switchmaster/core/internal/cli';

/**
 * Every temporary setting can be restored from the servers alone, because a killed process leaves no state behind
 * and `repair` may run on another machine.
 */

/**
 * Added to the `replica-priority` of competing replicas. Sentinel promotes the replica with the lowest
 * `replica-priority`.
 */
const priorityOffset = 1_000_000;

export function deprioritize(priority: number): number {
  return originalPriority(priority) + priorityOffset;
}

/** Reverses `deprioritize()`. A priority that was never raised is returned unchanged. */
export function originalPriority(priority: number): number {
  return priority % priorityOffset;
}

export const pingPeriodSetting = 'repl-ping-replica-period';

/** Added to the master's `repl-ping-replica-period`, in seconds. */
export const pingPeriodOffset = 1_000_000;

/** Removes `pingPeriodOffset`. A period that was never raised is returned unchanged. */
export function originalPingPeriod(seconds: number): number {
  return seconds > pingPeriodOffset && seconds < 2 * pingPeriodOffset ? seconds - pingPeriodOffset : seconds;
}

/**
 * The `down-after-milliseconds` that one sentinel gets during a switchover. The unusual value lets `repair` recognize
 * it as temporary.
 */
export const temporaryDownAfterMs = 20_001;

/** Decodes the value that a pause or a guard has set. Returns any other value unchanged. */
export function originalDownAfter(downAfterMs: number): number {
  return decodePause(downAfterMs)?.downAfterMs ?? decodeRaisedDownAfter(downAfterMs) ?? downAfterMs;
}

/**
 * Whether a sentinel with this setting demotes an old master that a killed switchover left with writes paused.
 *
 * Sentinel demotes an old master at the first `INFO` reply that arrives eight seconds or more after the failover. But a
 * write pause blocks the sentinel's `PUBLISH`, and every command behind it. Sentinel replaces a blocked connection once
 * it is 15 s old and a `PING` has been pending for half of `down-after-milliseconds`. Sentinel sends `REPLICAOF` on the
 * new connection, unless it marked the old master as down within the last eight seconds. That command is queued behind
 * the next blocked `PUBLISH`. When the pause expires, the old master runs `REPLICAOF` in the same event-loop iteration
 * as the paused writes, and closes the clients' connections before it acknowledges any of those writes.
 *
 * So the old master must be marked as down either early or not at all. See `sentinelCheckSubjectivelyDown` and
 * `sentinelRefreshInstanceInfo` in https://github.com/redis/redis/blob/7.0/src/sentinel.c.
 */
export function demotesAfterPause(downAfterMs: number): boolean {
  return downAfterMs <= 4000 || (downAfterMs >= 14_000 && downAfterMs <= 30_000);
}
