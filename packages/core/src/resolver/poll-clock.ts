import { after, immediate, now } from '../clock.ts';
import { isNode } from '../runtime.ts';

/*
 * Tracks the time up to which all incoming data, including sentinel events, has been processed. Node.js polls all
 * sockets between any two `setImmediate()` phases (check phases), so this time is a valid lower bound even after an
 * event-loop stall.
 */

/** How often the bound is refreshed while a promotion is expected. */
const refreshMs = 2;

/** When the last known poll is this old, another is scheduled, so that replies rarely have to wait for one. */
const recentMs = 10;

let processedThrough = -Infinity;
/** A time that is known to be earlier than the I/O poll that precedes the next check phase. */
let beforePoll = -Infinity;
let isScheduled = false;
let refreshUntil = -Infinity;
const waiters = new Set<() => void>();

/** Everything that had arrived on any socket by this moment has been processed. */
export function polledThrough(): number {
  return processedThrough;
}

/**
 * Records that the current I/O poll started after `at`, for example because it delivered the reply to a command sent at
 * that time. On Bun and Deno, only a full iteration proves that a poll has happened.
 */
export function notePollAfter(at: number): void {
  if (isNode && at > beforePoll) beforePoll = at;
}

/** Advances {@link polledThrough} in the next check phase, and then calls `callback`. */
export function advancePollClock(callback?: () => void): void {
  if (callback) waiters.add(callback);
  if (isScheduled) return;
  isScheduled = true;
  immediate(advance);
}

/** To be called when a reply has been read at the time `at`. */
export function keepPollClockRecent(at: number): void {
  if (at - processedThrough > recentMs) advancePollClock();
}

/** Resolves when everything that has arrived by now has been processed. */
export async function fullPoll(): Promise<void> {
  const start = now();
  while (polledThrough() < start) await new Promise<void>((resolve) => advancePollClock(resolve));
}

/**
 * Updates {@link polledThrough} frequently for `durationMs`, so that the age of the next sentinel event can be
 * estimated precisely.
 */
export function refreshPollClock(durationMs: number): void {
  const isRefreshing = refreshUntil !== -Infinity;
  refreshUntil = now() + durationMs;
  if (!isRefreshing) after(0, refresh);
}

function refresh(): void {
  // Timers run outside the poll phase.
  notePollAfter(now());
  advancePollClock();
  if (now() < refreshUntil) after(refreshMs, refresh);
  else refreshUntil = -Infinity;
}

function advance(): void {
  isScheduled = false;
  processedThrough = beforePoll;
  beforePoll = now();
  const callbacks = [...waiters];
  waiters.clear();
  for (const callback of callbacks) callback();
}
