import { decodeRaisedDownAfter, decodePause } from '@switchmaster/core/internal';

/**
 * The original value of each temporary setting can be told from the servers alone: a killed process leaves no note, and
 * `repair` may run on another machine.
 */

/** Added to the `replica-priority` of each rival: sentinels choose the lowest number. */
const priorityOffset = 1_000_000;

export function deprioritize(priority: number): number {
  return originalPriority(priority) + priorityOffset;
}

/** A priority that was not raised stays as it is. */
export function originalPriority(priority: number): number {
  return priority % priorityOffset;
}

/**
 * The temporary `down-after-milliseconds` of one sentinel, recognisable by its odd value. The other sentinels keep the
 * original.
 */
export const temporaryDownAfterMs = 20_001;

/** What `down-after-milliseconds` is when no pause and no failover of a guard is under way. */
export function originalDownAfter(downAfterMs: number): number {
  return decodePause(downAfterMs)?.downAfterMs ?? decodeRaisedDownAfter(downAfterMs) ?? downAfterMs;
}

/**
 * Whether a sentinel demotes an old master whose writes were paused by a process that is dead.
 *
 * Sentinels demote an old master eight seconds after a failover, when they next ask it for `INFO`. During a pause of
 * writes their own `PUBLISH` waits there, and everything behind it. They make a blocked connection anew when it is 15 s
 * old and a `PING` has waited for half of `down-after-milliseconds`. On the new connection they order the demotion,
 * unless the old master has looked down to them within the last eight seconds. The order waits behind the next
 * `PUBLISH`. When the pause ends, the server carries it out in the same turn as the writes that waited, and ends their
 * connections before any of them is answered.
 *
 * So it must look down early or not at all: https://github.com/redis/redis/blob/7.0/src/sentinel.c,
 * `sentinelCheckSubjectivelyDown` and `sentinelRefreshInstanceInfo`.
 */
export function demotesAfterPause(downAfterMs: number): boolean {
  return downAfterMs <= 4000 || (downAfterMs >= 14_000 && downAfterMs <= 30_000);
}
