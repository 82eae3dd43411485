import { performance } from 'node:perf_hooks';
import { after, immediate, now } from '../clock.ts';
import { isDeno, isNode } from '../runtime.ts';

/*
 * Tracks the time up to which all incoming data, including sentinel events, has been processed. Node.js polls all
 * sockets between any two `setImmediate()` phases (check phases), so this time is a valid lower bound even after an
 * event-loop stall.
 */

/** A moment, and the event loop's total idle time by then. */
export interface PollMark {
  readonly at: number;
  readonly idleMs: number;
}

/** How often the bound is refreshed while a promotion is expected. */
const refreshMs = 2;

/** A poll within this time is recent. Otherwise another is scheduled, so that replies rarely have to wait for one. */
export const recentMs = 10;

/** While immediates are pending, Deno polls only in every 61st iteration, which is the `event_interval` of its runtime. */
const iterationsPerPoll = isDeno ? 64 : 1;

let processed: PollMark = { at: -Infinity, idleMs: 0 };
/** A moment that is known to be earlier than the I/O poll that precedes the next check phase. */
let beforePoll = processed;
/** The end of the last slow callback that wrote commands, and the iteration of the event loop in which it ran. */
let slowCallback: { readonly end: PollMark; readonly iteration: number } | undefined;
let scheduled: NodeJS.Immediate | undefined;
let isAwaited = false;
let iterations = 0;
let refreshUntil = -Infinity;
const waiters = new Set<() => void>();

/** Deno does not report the idle time, so all time counts as busy there. */
export function markNow(): PollMark {
  return { at: now(), idleMs: performance.nodeTiming.idleTime || 0 };
}

/** Everything that had arrived on any socket by this moment has been processed. */
export function polledThrough(): number {
  return processed.at;
}

/** How long the process has been busy since {@link polledThrough}. No event stays unread while it is idle. */
export function busyMsSincePoll(): number {
  const sinceMs = now() - processed.at;
  return sinceMs < 1 ? sinceMs : Math.max(0, sinceMs - (markNow().idleMs - processed.idleMs));
}

/**
 * Records that the current I/O poll started after `mark`, for example because it delivered the reply to a command sent
 * at that time. On Bun and Deno, only a full iteration proves that a poll has happened.
 */
export function notePollAfter(mark: PollMark): void {
  if (isNode && mark.at > beforePoll.at) beforePoll = mark;
}

/**
 * Marks the end of a callback that wrote commands at `sentAt`. Their replies prove no poll if they are read behind an
 * earlier reply, so a slow callback is also remembered: the poll of any later iteration starts after it.
 */
export function markYield(sentAt: number): PollMark {
  const end = markNow();
  if (isNode && end.at - sentAt > recentMs) slowCallback = { end, iteration: currentIteration() };
  return end;
}

/** Always 0 if the runtime does not count its iterations. */
function currentIteration(): number {
  const timing: Partial<typeof performance.nodeTiming> = performance.nodeTiming;
  return timing.uvMetricsInfo?.loopCount ?? 0;
}

/** Advances {@link polledThrough} in the next check phase, and then calls `callback`. */
export function advancePollClock(callback?: () => void): void {
  if (callback) waiters.add(callback);
  isAwaited = true;
  (scheduled ??= immediate(countIteration)).ref();
}

/** Like {@link advancePollClock}, but an idle process is not woken for it. */
export function followPollClock(callback: () => void): void {
  waiters.add(callback);
  scheduled ??= immediate(countIteration).unref();
}

/** To be called when a reply has been read at the time `at`. */
export function keepPollClockRecent(at: number): void {
  if (at - processed.at > recentMs) advancePollClock();
}

/** Advances the clock frequently for `durationMs`, so that the age of the next sentinel event is known precisely. */
export function refreshPollClock(durationMs: number): void {
  const isRefreshing = refreshUntil !== -Infinity;
  refreshUntil = now() + durationMs;
  if (!isRefreshing) after(0, refresh);
}

function refresh(): void {
  // Timers run outside the poll phase.
  notePollAfter(markNow());
  advancePollClock();
  if (now() < refreshUntil) after(refreshMs, refresh);
  else refreshUntil = -Infinity;
}

function countIteration(): void {
  if (++iterations >= iterationsPerPoll) return advance();
  scheduled = immediate(countIteration);
  if (!isAwaited) scheduled.unref();
}

function advance(): void {
  scheduled = undefined;
  isAwaited = false;
  iterations = 0;
  if (slowCallback && slowCallback.iteration < currentIteration()) notePollAfter(slowCallback.end);
  slowCallback = undefined;
  processed = beforePoll;
  beforePoll = markNow();
  try {
    for (const callback of [...waiters]) {
      waiters.delete(callback);
      callback();
    }
  } catch (error) {
    // A callback can throw, because it may run the application's listeners.
    if (waiters.size > 0) advancePollClock();
    throw error;
  }
}
