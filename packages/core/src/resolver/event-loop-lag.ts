import { performance } from 'node:perf_hooks';
import { after, immediate, now, wait } from '../clock.ts';
import { shared } from '../cross-copy.ts';
import { applyDueHolds } from './due-holds.ts';
import { notePollAfter, polledThrough, refreshPollClock } from './poll-clock.ts';

/*
 * Estimates how long sentinel events may have been waiting unread in their sockets, so that clients do not write right
 * after an event-loop stall. The estimate only reduces errors. Lost writes are prevented by the check of each reply in
 * `connection/reply-gate.ts`.
 */

/** The first event of a failover comes at least 105 ms before the promotion. */
const maxLagMs = 90;

/** During a failover the limit is lower, because `+selected-slave` can arrive only 52 ms before the promotion. */
const maxLagInFailoverMs = 25;

/**
 * The promotion happens three sentinel timer ticks after the first event of a failover. A tick takes at most 100 ms.
 */
const failoverWindowMs = 400;

/** Below this lag, the idle time is not read, because that is slow. */
const negligibleLagMs = 5;

/** Sampling pauses for this long: sampling on every iteration adds 17% to an unpipelined command. */
const samplingPauseMs = 20;

/** The upper limit for the estimated age of an event. All ages above one sentinel tick have the same effect. */
const maxAgeMs = 10_000;

/** A client that writes at the end of an event-loop iteration, and so cannot check the lag itself. */
export interface DeferredWriter {
  /** Write nothing until `resume()`: sentinel events may be unread. */
  pause(): void;
  /** The events have been read. */
  resume(): void;
}

interface Sample {
  readonly at: number;
  /** The event loop's total idle time by then. */
  readonly idleMs: number;
}

/** Released copies of this package share this object, so its field names cannot change. */
interface LagState {
  readonly lateWriters: Set<DeferredWriter>;
  watchers: number;
  isWatching: boolean;
  /** The latest sample that is known to have been taken before an I/O poll. */
  beforeRead: Sample;
  /** All sentinel events that arrived before this sample have been read. */
  readUntil: Sample;
  /** A promotion is expected until this time. */
  alertUntil: number;
  /**
   * The state of the deferred writers. `excused` means that they have already waited for one poll, and may write next.
   */
  late: 'write' | 'wait' | 'excused';
}

/** Deno does not report the idle time, so all time counts as busy there. */
const idleTime = (): number => performance.nodeTiming.idleTime || 0;

const takeSample = (): Sample => ({ at: performance.now(), idleMs: idleTime() });
const state = shared('news', (): LagState => {
  const start = takeSample();
  return {
    lateWriters: new Set(),
    watchers: 0,
    isWatching: false,
    beforeRead: start,
    readUntil: start,
    alertUntil: -Infinity,
    late: 'write',
  };
});

/** `end` is set while sampling is paused. An older copy of core may have created and sealed `state` without it. */
const samplingPause = shared('rest', (): { end: (() => void) | undefined } => ({ end: undefined }));

/** Samples the event loop until the returned function is called. Does not wake an idle process. */
export function monitorEventLoop(): () => void {
  state.watchers++;
  if (!state.isWatching) {
    state.beforeRead = takeSample();
    sample();
  }
  return () => {
    state.watchers--;
  };
}

/** Runs in the check phase, before the deferred writers, because it was scheduled first. */
function sample(): void {
  state.isWatching = state.watchers > 0;
  if (!state.isWatching) return;
  const isFresh = state.late === 'write' && performance.now() - state.readUntil.at < negligibleLagMs;
  if (isFresh && state.lateWriters.size === 0 && !isPromotionExpected()) return pauseSampling();
  immediate(sample).unref();
  applyDueHolds();
  if (isFresh) return;
  state.readUntil = state.beforeRead;
  state.beforeRead = takeSample();
  if (needsTimedRead(msSinceLastPoll(), isPromotionExpected())) after(1, sampleBeforePoll);
  if (state.late === 'wait') return;
  if (state.lateWriters.size > 0 && mustWait(state.late === 'excused')) pauseDeferredWriters();
  else state.late = 'write';
}

function pauseSampling(): void {
  const end = (): void => {
    samplingPause.end = undefined;
    cancel();
    immediate(sample).unref();
  };
  const cancel = after(samplingPauseMs, () => {
    sampleBeforePoll();
    end();
  });
  samplingPause.end = end;
}

/**
 * Whether to take an extra sample from a timer, right before the next I/O poll. Without the timer, the lag is
 * overestimated by up to two iterations, and clients may wait needlessly. The timer is used only for slow iterations,
 * because it can make Node.js run the application's timers twice without polling.
 */
export function needsTimedRead(iterationMs: number, mayPromote: boolean): boolean {
  return iterationMs >= (mayPromote ? maxLagInFailoverMs : maxLagMs / 2);
}

function sampleBeforePoll(): void {
  state.beforeRead = takeSample();
  notePollAfter(now());
}

/** To be called at each event of a failover whose promotion is still to come. */
export function expectPromotion(): void {
  state.alertUntil = performance.now() + failoverWindowMs;
  samplingPause.end?.();
  refreshPollClock(failoverWindowMs);
}

export function isPromotionExpected(): boolean {
  if (state.alertUntil === -Infinity) return false;
  if (performance.now() >= state.alertUntil) state.alertUntil = -Infinity;
  return state.alertUntil !== -Infinity;
}

/** An upper bound for how long ago the sentinel event that is being processed arrived. */
export function maxEventAgeMs(): number {
  return Math.min(now() - polledThrough(), maxAgeMs);
}

/** An estimate of how long the process has been busy without polling. */
export function msSinceLastPoll(): number {
  if (!state.isWatching) return 0;
  const { at, idleMs } = state.readUntil;
  const sinceMs = performance.now() - at;
  return sinceMs < 1 ? sinceMs : Math.max(0, sinceMs - (idleTime() - idleMs));
}

/** Whether unread sentinel events may be too old to write without reading them first. */
export function isLagging(): boolean {
  if (performance.now() - state.readUntil.at < maxLagInFailoverMs) return false;
  return msSinceLastPoll() >= (isPromotionExpected() ? maxLagInFailoverMs : maxLagMs);
}

/**
 * Whether a client should wait for an I/O poll before it writes. If the client has already waited and the lag persists,
 * every iteration is slow. The client then waits again only during a failover.
 */
export function mustWait(hasWaited: boolean): boolean {
  return isLagging() && (!hasWaited || isPromotionExpected());
}

/** Deno delivers socket data only some iterations after a stall, so `setImmediate()` is too early there. */
const scheduleAfterPoll: (run: () => void) => void =
  'deno' in process.versions ? (run) => wait(2, run) : immediate;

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

/** Pauses `writer` after each event-loop stall, until the returned function is called. */
export function registerDeferredWriter(writer: DeferredWriter): () => void {
  state.lateWriters.add(writer);
  samplingPause.end?.();
  return () => void state.lateWriters.delete(writer);
}

function pauseDeferredWriters(): void {
  const paused = [...state.lateWriters];
  state.late = 'wait';
  for (const writer of paused) writer.pause();
  afterNextPoll(() => {
    state.late = 'excused';
    for (const writer of paused) writer.resume();
  });
}
