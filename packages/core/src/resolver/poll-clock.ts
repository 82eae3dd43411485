import { setImmediate } from 'node:timers';
import { after, now } from '../clock.ts';

/*
 * Tracks up to which moment all incoming bytes, and therefore all sentinel events, have been processed. The event loop
 * polls its sockets between any two check phases, so the bound holds however the process stalls.
 */

const scheduleImmediate = setImmediate;

/** Other runtimes imitate the phases of Node.js, so only a full iteration counts there. */
const hasNodePhases = !('deno' in process.versions) && !('bun' in process.versions);

/** How often the bound is refreshed while a promotion is expected. */
const refreshMs = 2;

let processedThrough = -Infinity;
/** A moment that precedes the poll before the next check phase. */
let beforePoll = -Infinity;
let isScheduled = false;
let refreshUntil = -Infinity;
const waiters = new Set<() => void>();

/** Everything that had arrived on any socket by this moment has been processed. */
export function polledThrough(): number {
  return processedThrough;
}

/** Reports that the current poll began after `at`: it delivered the reply to a command that was sent then. */
export function notePollAfter(at: number): void {
  if (hasNodePhases && at > beforePoll) beforePoll = at;
}

/** Advances {@link polledThrough} in the next check phase, and then calls `callback`. */
export function advancePollClock(callback?: () => void): void {
  if (callback) waiters.add(callback);
  if (isScheduled) return;
  isScheduled = true;
  scheduleImmediate(advance);
}

/** Resolves when everything that has arrived by now has been processed. */
export async function fullPoll(): Promise<void> {
  const start = now();
  while (polledThrough() < start) await new Promise<void>((resolve) => advancePollClock(resolve));
}

/** Keeps the bound tight for `durationMs`, so that the age of the next sentinel event is known. */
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
