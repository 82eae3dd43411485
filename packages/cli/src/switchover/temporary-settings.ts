import { decodeRaisedDownAfter, decodePause } from '@switchmaster/core/internal';

/**
 * Every temporary setting can be restored from the servers alone, because a killed process leaves no state behind
 * and `repair` may run on another machine.
 */

/** Added to the `replica-priority` of competing replicas. Sentinel prefers the lowest number. */
const priorityOffset = 1_000_000;

export function deprioritize(priority: number): number {
  return originalPriority(priority) + priorityOffset;
}

/** Returns a priority that was not raised unchanged. */
export function originalPriority(priority: number): number {
  return priority % priorityOffset;
}

/** The `down-after-milliseconds` that one sentinel gets during a switchover. The odd number marks it as ours. */
export const temporaryDownAfterMs = 20_001;

/** Decodes the value that a pause or a guard has set. Returns any other value unchanged. */
export function originalDownAfter(downAfterMs: number): number {
  return decodePause(downAfterMs)?.downAfterMs ?? decodeRaisedDownAfter(downAfterMs) ?? downAfterMs;
}

/**
 * Whether a sentinel with this setting demotes an old master that a killed switchover left with writes paused.
 *
 * Sentinel demotes an old master at the first `INFO` reply that arrives eight seconds or more after the failover.
 * But a write pause blocks its `PUBLISH`, and every command behind it. Sentinel replaces a blocked connection once
 * it is 15 s old and a `PING` has been pending for half of `down-after-milliseconds`. On the new connection it
 * sends the demotion, unless it marked the old master as down within the last eight seconds. The demotion queues
 * behind the next `PUBLISH`. When the pause expires, the server runs it in the same event-loop iteration as the
 * paused writes, and closes their connections before acknowledging any of them.
 *
 * So the old master must be marked as down either early or not at all. See `sentinelCheckSubjectivelyDown` and
 * `sentinelRefreshInstanceInfo` in https://github.com/redis/redis/blob/7.0/src/sentinel.c.
 */
export function demotesAfterPause(downAfterMs: number): boolean {
  return downAfterMs <= 4000 || (downAfterMs >= 14_000 && downAfterMs <= 30_000);
}
