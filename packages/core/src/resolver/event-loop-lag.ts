import { performance } from 'node:perf_hooks';
import { clearTimeout, setImmediate, setTimeout } from 'node:timers';
import { shared } from '../cross-copy.ts';
import { applyDueHolds } from './due-holds.ts';

/**
 * A process reads news once in each turn of its event loop. The first news of a failover comes at least 105 ms before the
 * promotion, so a client may write for this long without reading.
 */
const calmMs = 90;

/** The next news says when the promotion is, and comes at least 52 ms before it. */
const alertMs = 25;

/** The promotion comes three ticks after the first news of it. A tick takes 100 ms at most. */
const alertLastsMs = 400;

/** A client that writes at the end of a turn of the event loop. */
export interface DeferredWriter {
  /** Write nothing until `resume()`: there may be unread news. */
  pause(): void;
  /** The news has been read. */
  resume(): void;
}

/** News that was read this long ago is fresh. The clocks are read so rarely, since a short command feels each reading. */
const freshMs = 5;

/** The length of a {@link rest}: under `alertMs`, and no shorter than needed, since each timer slows the commands. */
const restMs = 20;

interface Moment {
  readonly at: number;
  /** For how long the process had slept by then. */
  readonly idleMs: number;
}

interface Turns {
  readonly lateWriters: Set<DeferredWriter>;
  watchers: number;
  isWatching: boolean;
  /** The last moment at which the process is known to have been about to read. */
  beforeRead: Moment;
  /** All news that had come by then has been read. */
  readUntil: Moment;
  alertUntil: number;
  /** What the late writers do. They are `excused` when they have waited, until they have written. */
  late: 'write' | 'wait' | 'excused';
}

const thisMoment = (): Moment => ({ at: performance.now(), idleMs: performance.nodeTiming.idleTime });
const turns = shared('news', (): Turns => {
  const start = thisMoment();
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

/** `end` is set during a {@link rest}. It is not in `turns`, which an older copy of core may have made and sealed. */
const resting = shared('rest', (): { end: (() => void) | undefined } => ({ end: undefined }));

/** Keeps an eye on how long each turn takes, until the returned function is called. An idle process is not woken. */
export function monitorEventLoop(): () => void {
  turns.watchers++;
  if (!turns.isWatching) {
    turns.beforeRead = thisMoment();
    look();
  }
  return () => {
    turns.watchers--;
  };
}

/** Runs at the end of a turn, after the process has read, and before the late writers: it was the first to register. */
function look(): void {
  turns.isWatching = turns.watchers > 0;
  if (!turns.isWatching) return;
  const isFresh = turns.late === 'write' && performance.now() - turns.readUntil.at < freshMs;
  if (isFresh && turns.lateWriters.size === 0 && !isAlert()) return rest();
  setImmediate(look).unref();
  applyDueHolds();
  if (isFresh) return;
  turns.readUntil = turns.beforeRead;
  turns.beforeRead = thisMoment();
  if (needsTimedRead(msSinceLastPoll(), isAlert())) setTimeout(aboutToRead, 1).unref();
  if (turns.late === 'wait') return;
  if (turns.lateWriters.size > 0 && mustWait(turns.late === 'excused')) pauseLateWriters();
  else turns.late = 'write';
}

/**
 * Skips the looks of the next milliseconds: a look in each turn makes a command that is alone a sixth more costly. Only late
 * writers need each look, since all others check for news before they write.
 */
function rest(): void {
  const end = (): void => {
    resting.end = undefined;
    clearTimeout(timer);
    setImmediate(look).unref();
  };
  const timer = setTimeout(() => {
    aboutToRead();
    end();
  }, restMs).unref();
  resting.end = end;
}

/**
 * Whether a timer is to note when the process next reads. Without one, news counts as unread for up to two turns, and clients may
 * wait for no reason. With one, Node.js may run the program's timers twice without reading.
 */
export function needsTimedRead(turnMs: number, mayPromote: boolean): boolean {
  return turnMs >= (mayPromote ? alertMs : calmMs / 2);
}

/** For a timer: timers run just before the process reads. */
function aboutToRead(): void {
  turns.beforeRead = thisMoment();
}

/** To be called at the news of a failover: the promotion may follow within a few turns. */
export function expectPromotion(): void {
  turns.alertUntil = performance.now() + alertLastsMs;
  resting.end?.();
}

function isAlert(): boolean {
  return performance.now() < turns.alertUntil;
}

/** For how many milliseconds there may have been unread news. */
export function msSinceLastPoll(): number {
  if (!turns.isWatching) return 0;
  const { at, idleMs } = turns.readUntil;
  const sinceMs = performance.now() - at;
  return sinceMs < 1 ? sinceMs : Math.max(0, sinceMs - (performance.nodeTiming.idleTime - idleMs));
}

/** Whether there may be unread news that is too old to write before reading it. */
export function isLagging(): boolean {
  // The time is checked first, since `unreadMs()` is far slower.
  if (performance.now() - turns.readUntil.at < alertMs) return false;
  return msSinceLastPoll() >= (isAlert() ? alertMs : calmMs);
}

/**
 * Whether a client has to wait for news before it writes. If it has waited already and there still may be unread news, all
 * turns are long: then it waits again only if a promotion may follow.
 */
export function mustWait(hasWaited: boolean): boolean {
  return isLagging() && (!hasWaited || isAlert());
}

/**
 * Calls `run` at the end of a turn, once the process has read what had come by now. If turns stay too long for that, it
 * waits for one more of them, or for as long as a promotion may follow.
 */
export function afterNextPoll(run: () => void, patience: number = 1): void {
  setImmediate(() => {
    applyDueHolds();
    if (isLagging() && (patience > 0 || isAlert())) afterNextPoll(run, patience - 1);
    else run();
  });
}

/** Tells a late writer when to wait, until the returned function is called. */
export function registerDeferredWriter(writer: DeferredWriter): () => void {
  turns.lateWriters.add(writer);
  resting.end?.();
  return () => void turns.lateWriters.delete(writer);
}

function pauseLateWriters(): void {
  const paused = [...turns.lateWriters];
  turns.late = 'wait';
  for (const writer of paused) writer.pause();
  afterNextPoll(() => {
    turns.late = 'excused';
    for (const writer of paused) writer.resume();
  });
}
