// Replaces the timers and clocks of the process. It must be loaded before any client, which may keep the originals.

import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers';
import timerPromises from 'node:timers/promises';

export const realTimeout: typeof setTimeout = timers.setTimeout;
export const realNow: () => number = performance.now.bind(performance);
const realImmediate = timers.setImmediate;
const realNextTick = process.nextTick.bind(process);

/** A timer or an immediate. It runs only when the schedule says so. */
export class Job {
  at = 0;
  readonly #jobs: Set<Job> | undefined;
  readonly #callback: () => void;
  readonly #delayMs: number;

  constructor(jobs: Set<Job> | undefined, callback: () => void, delayMs: number) {
    this.#jobs = jobs;
    this.#callback = callback;
    this.#delayMs = delayMs;
    this.refresh();
  }

  run(): void {
    if (!this.cancel()) return;
    clock.now = Math.max(clock.now, this.at);
    this.#callback();
  }

  cancel(): boolean {
    return this.#jobs?.delete(this) === true;
  }

  refresh(): this {
    this.at = clock.now + this.#delayMs;
    this.#jobs?.add(this);
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

class Clock {
  now = 0;
  readonly timers: Set<Job> = new Set();
  readonly immediates: Set<Job> = new Set();

  after(delayMs: number, callback: () => void): Job {
    return new Job(this.timers, callback, delayMs);
  }

  /** The next timer, if it is due before `limit`. */
  nextTimer(limit: number): Job | undefined {
    let next: Job | undefined;
    for (const job of this.timers) if (job.at < (next?.at ?? limit)) next = job;
    return next;
  }

  runImmediates(): void {
    for (const job of [...this.immediates]) job.run();
  }

  /** Starts a schedule so much later that nothing which the clients measured in the last one still counts. */
  restart(): void {
    this.timers.clear();
    this.now = Math.ceil(this.now) + 60_000;
  }
}

export const clock: Clock = new Clock();

/** Resolves after one real iteration of the event loop. */
export function poll(): Promise<void> {
  return new Promise((resolve) => realImmediate(resolve));
}

let ticks = 0;

/** Resolves when all ticks and microtasks have run. Unlike {@link poll}, this needs no system call. */
export async function settle(): Promise<void> {
  for (let ran = 1; ran > 0; ran = ticks) {
    ticks = 0;
    await new Promise(realNextTick);
  }
}

type Callback = (...args: unknown[]) => void;

function countTick(callback: Callback, args: unknown[]): void {
  ticks++;
  callback(...args);
}

const cancel = (job: unknown): void => void (job instanceof Job && job.cancel());
const virtual = {
  setTimeout: (callback: Callback, delayMs?: number, ...args: unknown[]) =>
    clock.after(delayMs || 1, () => callback(...args)),
  setImmediate: (callback: Callback, ...args: unknown[]) =>
    new Job(clock.immediates, () => callback(...args), 0),
  // Intervals never fire: the clients use them only to poll the resolver and to keep the process alive.
  setInterval: () => new Job(undefined, () => {}, 0),
  clearTimeout: cancel,
  clearImmediate: cancel,
  clearInterval: cancel,
};
Object.assign(timers, virtual);
Object.assign(globalThis, virtual);
Object.assign(timerPromises, {
  setImmediate: () => new Promise((resolve) => virtual.setImmediate(resolve)),
  setTimeout: (delayMs: number, value: unknown, { signal }: { signal?: AbortSignal } = {}) =>
    new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const abort = (): unknown => job.cancel() && reject(signal?.reason as Error);
      const job = virtual.setTimeout(() => {
        signal?.removeEventListener('abort', abort);
        resolve(value);
      }, delayMs);
      signal?.addEventListener('abort', abort);
    }),
});
process.nextTick = (callback: Callback, ...args: unknown[]) => realNextTick(countTick, callback, args);
// Each reading advances the clock, so that two events never have the same time.
performance.now = () => (clock.now += 0.001);
Date.now = () => Math.floor(clock.now);
// node-redis adds jitter to its reconnect delay.
Math.random = () => 0.5;
syncBuiltinESMExports();
