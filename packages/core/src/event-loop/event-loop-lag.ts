import { performance } from 'node:perf_hooks';
import { after, now } from '../clock.ts';
import { shared } from '../cross-copy.ts';
import { maxTimeToPromotionMs } from '../sentinel-timing.ts';
import { applyDueHolds } from './due-holds.ts';
import {
  advancePollClock,
  busyMsSincePoll,
  followPollClock,
  markNow,
  notePollAfter,
  polledThrough,
  recentMs,
  refreshPollClock,
} from './poll-clock.ts';
import { noteTimer, sampleStalls, stopSamplingStalls } from './stalls.ts';

/*
 * Keeps the poll clock running while a resolver exists, and tells from it whether sentinel events may have been waiting
 * unread for too long to write. That only reduces errors. Lost writes are prevented by the check of each reply.
 */

/** Less than `minTimeToPromotionMs` before the first event of a failover, and than half of `minTickMs` after it. */
const maxLagMs = { usual: 90, duringFailover: 25 } as const;

const pauseMs = 2 * recentMs;

/** How many resolvers exist, and until which `performance.now()` a promotion is expected. */
const sharedLag = shared('event-loop-lag', () => ({ watchers: 0, alertUntil: -Infinity }));

let isSampling = false;
let endPause: (() => void) | undefined;

/** Advances the poll clock until the returned function is called. Does not wake an idle process. */
export function monitorEventLoop(): () => void {
  sharedLag.watchers++;
  if (!isSampling) {
    isSampling = true;
    advancePollClock(() => advancePollClock(sample));
  }
  return () => {
    sharedLag.watchers--;
  };
}

/** Runs in the check phase. */
function sample(): void {
  if (sharedLag.watchers === 0) {
    isSampling = false;
    return stopSamplingStalls();
  }
  sampleStalls();
  if (now() - polledThrough() < recentMs && !isPromotionExpected()) return pause();
  followPollClock(sample);
  applyDueHolds();
  if (needsTimedRead(msSinceLastPoll(), isPromotionExpected())) after(1, () => notePollAfter(markNow()));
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
    followPollClock(sample);
  };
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
  return sharedLag.watchers > 0 ? busyMsSincePoll() : 0;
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

/**
 * Calls `run` after the next I/O poll. If the lag persists, waits up to `retries` more iterations, or for as long as a
 * promotion is expected.
 */
export function afterNextPoll(run: () => void, retries: number = 1): void {
  advancePollClock(() => {
    applyDueHolds();
    if (isLagging() && (retries > 0 || isPromotionExpected())) afterNextPoll(run, retries - 1);
    else run();
  });
}
