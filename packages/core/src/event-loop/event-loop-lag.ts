import { performance } from 'node:perf_hooks';
import { after, now, wait } from '../clock.ts';
import { checkDeferredWriters } from '../compat/deferred-writers.ts';
import { maxTimeToPromotionMs } from '../sentinel-timing.ts';
import { applyDueHolds } from './due-holds.ts';
import {
  advancePollClock,
  busyMsSincePoll,
  followPollClock,
  lastPoll,
  markNow,
  notePollAfter,
  polledThrough,
  recentMs,
  refreshPollClock,
} from './poll-clock.ts';
import { publishPoll, sharedLag, sharedPause } from './shared-lag.ts';
import { noteTimer, sampleStalls, stopSamplingStalls } from './stalls.ts';

/*
 * Keeps the poll clock running while a resolver exists, and tells from it whether sentinel events may have been waiting
 * unread for too long to write. That only reduces errors. Lost writes are prevented by the check of each reply.
 */

/** Less than `minTimeToPromotionMs` before the first event of a failover, and than half of `minTickMs` after it. */
const maxLagMs = { usual: 90, duringFailover: 25 } as const;

const pauseMs = 2 * recentMs;

/** `publishing`: this copy of the package also serves the other copies. */
let monitor: 'stopped' | 'running' | 'publishing' = 'stopped';
let endPause: (() => void) | undefined;

/** Advances the poll clock until the returned function is called. Does not wake an idle process. */
export function monitorEventLoop(): () => void {
  sharedLag.watchers++;
  if (monitor === 'stopped') {
    monitor = sharedLag.isWatching ? 'running' : 'publishing';
    sharedLag.isWatching = true;
    if (monitor === 'publishing') publishPoll(markNow());
    advancePollClock(() => advancePollClock(sample));
  }
  return () => {
    sharedLag.watchers--;
  };
}

/** Runs in the check phase, before the deferred writers, because it was scheduled first. */
function sample(): void {
  const isPublishing = monitor === 'publishing';
  if (isPublishing) publishPoll(lastPoll());
  if (sharedLag.watchers === 0) {
    if (isPublishing) sharedLag.isWatching = false;
    monitor = 'stopped';
    return stopSamplingStalls();
  }
  sampleStalls();
  const hasWriters = isPublishing && sharedLag.lateWriters.size > 0;
  if (!hasWriters && now() - polledThrough() < recentMs && !isPromotionExpected()) return pause();
  followPollClock(sample);
  applyDueHolds();
  if (needsTimedRead(msSinceLastPoll(), isPromotionExpected())) after(1, () => notePollAfter(markNow()));
  if (isPublishing) checkDeferredWriters(mustWait, afterNextPoll);
}

/** Sampling on every iteration would add 17% to an unpipelined command. */
function pause(): void {
  const dueAt = now() + pauseMs;
  const cancel = after(pauseMs, () => {
    noteTimer(dueAt, now());
    notePollAfter(markNow());
    endPause?.();
  });
  endPause = (): void => {
    cancel();
    endPause = undefined;
    if (monitor === 'publishing') sharedPause.end = undefined;
    followPollClock(sample);
  };
  if (monitor === 'publishing') sharedPause.end = endPause;
}

/**
 * Whether to note the next I/O poll from a timer. Without the timer, the lag is overestimated by up to two iterations,
 * and clients may wait needlessly. The timer is used only for slow iterations, because it can make Node.js run the
 * application's timers twice without polling.
 */
export function needsTimedRead(iterationMs: number, mayPromote: boolean): boolean {
  return iterationMs >= (mayPromote ? maxLagMs.duringFailover : maxLagMs.usual / 2);
}

/** To be called at each event of a failover whose promotion is still to come. */
export function expectPromotion(): void {
  sharedLag.alertUntil = performance.now() + maxTimeToPromotionMs;
  endPause?.();
  sharedPause.end?.();
  refreshPollClock(maxTimeToPromotionMs);
}

export function isPromotionExpected(): boolean {
  if (sharedLag.alertUntil === -Infinity) return false;
  if (performance.now() >= sharedLag.alertUntil) sharedLag.alertUntil = -Infinity;
  return sharedLag.alertUntil !== -Infinity;
}

/** An upper bound for how long ago the sentinel event that is being processed arrived. */
export function maxEventAgeMs(): number {
  return now() - polledThrough();
}

/** How long the process has been busy without polling. 0 while there is no resolver. */
export function msSinceLastPoll(): number {
  return sharedLag.isWatching ? busyMsSincePoll() : 0;
}

/** Whether unread sentinel events may be too old to write without reading them first. */
export function isLagging(): boolean {
  if (now() - polledThrough() < maxLagMs.duringFailover) return false;
  return msSinceLastPoll() >= maxLagMs[isPromotionExpected() ? 'duringFailover' : 'usual'];
}

/**
 * Whether a client should wait for an I/O poll before it writes. If the client has already waited and the lag persists,
 * every iteration is slow. The client then waits again only during a failover.
 */
export function mustWait(hasWaited: boolean): boolean {
  return isLagging() && (!hasWaited || isPromotionExpected());
}

/** Deno delivers socket data only some iterations after a stall, so the next check phase is too early there. */
const scheduleAfterPoll: (run: () => void) => void =
  'deno' in process.versions ? (run) => wait(2, () => advancePollClock(run)) : advancePollClock;

/**
 * Calls `run` after the next I/O poll. If the lag persists, waits up to `retries` more iterations, or for as long as a
 * promotion is expected.
 */
export function afterNextPoll(run: () => void, retries: number = 1): void {
  scheduleAfterPoll(() => {
    applyDueHolds();
    if (isLagging() && (retries > 0 || isPromotionExpected())) afterNextPoll(run, retries - 1);
    else run();
  });
}
