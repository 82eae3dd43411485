import { performance } from 'node:perf_hooks';
import * as timers from 'node:timers';

/**
 * The timers are captured from `node:timers` at load time. They must keep working when a test installs fake timers, and
 * jsdom's global timers have no `unref()`.
 */
const { setTimeout, clearTimeout, setInterval, clearInterval, setImmediate, clearImmediate } = timers;
// oxlint-disable-next-line typescript/unbound-method -- Only inspected: fake timers have the property `clock`.
const realNextTick = 'clock' in process.nextTick ? undefined : process.nextTick.bind(process);
const { timeOrigin } = performance;
const sinceOrigin = performance.now.bind(performance);

/** Monotonic time in fractional milliseconds since the epoch. */
export function now(): number {
  return timeOrigin + sinceOrigin();
}

/** Like `queueMicrotask()`, which Jest's fake timers replace. */
export function microtask(run: () => void): void {
  void Promise.resolve().then(run);
}

/**
 * Like `process.nextTick()`, which Jest's fake timers replace. If it was already fake when this module was loaded, a
 * microtask is used instead.
 */
export function nextTick(run: () => void): void {
  (realNextTick ?? microtask)(run);
}

/** A `setImmediate()` that fake timers do not affect. */
export function immediate(run: () => void): NodeJS.Immediate {
  return setImmediate(run);
}

/**
 * A time can have passed before its timer is set, and Node.js warns of a negative delay. A delay above
 * the maximum would become 1 ms.
 */
function startTimer(delayMs: number, run: () => void): NodeJS.Timeout {
  return setTimeout(run, Math.min(Math.max(0, delayMs), maxTimeoutMs));
}

/** A `setTimeout()` that does not keep the process alive. Returns a function that cancels it. */
export function after(delayMs: number, run: () => void): () => void {
  const timer = startTimer(delayMs, run).unref();
  return () => clearTimeout(timer);
}

/** Like {@link after}, but keeps the process alive. */
export function wait(delayMs: number, run: () => void): void {
  startTimer(delayMs, run);
}

/** A `setInterval()` that does not keep the process alive. Returns a function that cancels it. */
export function every(intervalMs: number, run: () => void): () => void {
  const timer = setInterval(run, intervalMs).unref();
  return () => clearInterval(timer);
}

/** Keeps the process alive until the returned function is called. The resolver's own sockets and timers are unref'd. */
export function keepProcessAlive(): () => void {
  const timer = setInterval(() => {}, maxTimeoutMs);
  return () => clearInterval(timer);
}

/** Resolves after `delayMs`, or as soon as `signal` is aborted. */
export function sleep(delayMs: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      cancel();
      signal.removeEventListener('abort', done);
      resolve();
    };
    const cancel = after(delayMs, done);
    signal.addEventListener('abort', done);
    if (signal.aborted) done();
  });
}

/**
 * A timeout for a reply. Returns a function that cancels it. It fires only after the next I/O poll, because after an
 * event-loop stall the reply may already be waiting in the socket.
 */
export function deadline(delayMs: number, onExpired: () => void): () => void {
  let pending: NodeJS.Immediate | undefined;
  const timer = startTimer(delayMs, () => {
    // Not unref'd: an idle process would not run it until something else wakes the event loop.
    pending = setImmediate(onExpired);
  }).unref();
  return () => {
    clearTimeout(timer);
    clearImmediate(pending);
  };
}

/** A timer for background polling. It runs after pending I/O, so it does not delay the application's replies. */
export const afterIo: typeof after = deadline;

/** The largest delay that Node.js timers accept. */
export const maxTimeoutMs: number = 2 ** 31 - 1;
