import { performance } from 'node:perf_hooks';
import * as timers from 'node:timers';

/**
 * Node's own timers and clock, as they are when this module is loaded. If a test fakes the global ones later, these
 * stay real, as its servers do. In a simulated browser (jsdom) the global timers have no `unref()`.
 */
const { setTimeout, clearTimeout, setInterval, clearInterval, setImmediate, clearImmediate } = timers;
// oxlint-disable-next-line typescript/unbound-method -- Only inspected: fake timers have the property `clock`.
const realNextTick = 'clock' in process.nextTick ? undefined : process.nextTick.bind(process);
const { timeOrigin } = performance;
const sinceOrigin = performance.now.bind(performance);

/** Now, in milliseconds since the epoch, with fractions; it never goes back. */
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

/** A timer that does not keep the process alive; returns its undo. */
export function after(delayMs: number, run: () => void): () => void {
  const timer = setTimeout(run, delayMs).unref();
  return () => clearTimeout(timer);
}

/** Calls `run` again and again, without keeping the process alive; returns its undo. */
export function every(intervalMs: number, run: () => void): () => void {
  const timer = setInterval(run, intervalMs).unref();
  return () => clearInterval(timer);
}

/** Keeps the process alive until the returned function is called. Sockets and timers of ours do not. */
export function keepProcessAlive(): () => void {
  const timer = setInterval(() => {}, maxTimeoutMs);
  return () => clearInterval(timer);
}

/** Resolves after `delayMs`, or as soon as `signal` fires. */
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
 * A deadline for a peer; returns its undo. If the process was busy, an answer may lie unread in the socket. So the
 * deadline passes only after the next read.
 */
export function deadline(delayMs: number, onExpired: () => void): () => void {
  let immediate: NodeJS.Immediate | undefined;
  const timer = setTimeout(() => {
    // With `unref()`, an idle process would not call it until something else happens.
    immediate = setImmediate(onExpired);
  }, delayMs).unref();
  return () => {
    clearTimeout(timer);
    clearImmediate(immediate);
  };
}

/** A timer for routine questions. The replies that the application waits for are read first. */
export const afterIo: typeof after = deadline;

/** The longest delay that timers take. */
export const maxTimeoutMs: number = 2 ** 31 - 1;
