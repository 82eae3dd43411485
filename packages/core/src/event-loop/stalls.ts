import { shared } from '../cross-copy.ts';
import { isNode } from '../runtime.ts';
import { minTimeToPromotionMs } from '../sentinel-timing.ts';
import { markNow, type PollMark } from './poll-clock.ts';

/*
 * Remembers when the process last stalled for so long that a whole failover could have passed unnoticed. All its clients
 * then record offsets, also those that had no command in flight.
 */

/** Two such iterations make clients wait for a poll. */
const slowIterationMs = 45;

let lastSample: PollMark | undefined;
/** Only a copy of this package that has a resolver takes samples, but the streams of all copies need the result. */
const stalls = shared('stalls', () => ({ lastAt: -Infinity, slowInARow: 0 }));

/** To be called in an iteration of the event loop, and then at least every few tens of milliseconds of work. */
export function sampleStalls(): void {
  const mark = markNow();
  const busyMs = busyMsSinceSample(mark);
  if (busyMs >= minTimeToPromotionMs) stalls.lastAt = mark.at;
  stalls.slowInARow = busyMs >= slowIterationMs ? stalls.slowInARow + 1 : 0;
  lastSample = mark;
}

export function stopSamplingStalls(): void {
  lastSample = undefined;
  stalls.slowInARow = 0;
}

/** Whether the last two iterations were slow, so that the next one probably is too. */
export function areIterationsSlow(): boolean {
  return stalls.slowInARow >= 2;
}

/** A process that is frozen while it waits for I/O counts as idle, but its timers are late. */
export function noteTimer(dueAt: number, firedAt: number): void {
  if (firedAt - dueAt >= minTimeToPromotionMs) stalls.lastAt = firedAt;
}

/** When the last stall ended, or `now` if it is in the current iteration. `-Infinity` if there was none. */
export function lastStallAt(now: number): number {
  const mayBeStalled = lastSample !== undefined && now - lastSample.at >= minTimeToPromotionMs;
  return mayBeStalled && busyMsSinceSample(markNow()) >= minTimeToPromotionMs ? now : stalls.lastAt;
}

/** Only Node.js reports how long the event loop was idle. */
function busyMsSinceSample({ at, idleMs }: PollMark): number {
  return isNode && lastSample ? at - lastSample.at - (idleMs - lastSample.idleMs) : 0;
}
