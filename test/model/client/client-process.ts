import type { VirtualClock } from '../base/clock.ts';
import type { Random } from '@switchmaster/test-support/random';
import type { Trace } from '../base/trace.ts';

export interface ProcessSetup {
  /** The probability that the application does 2 to 40 ms of other work before or after a callback. */
  readonly busy: number;
  /** Whether sockets are read in the order in which they became ready, and not in a random one. */
  readonly isPollOrdered: boolean;
  /** Whether some replies arrive in two pieces. */
  readonly splitsReplies: boolean;
}

export interface Stall {
  /**
   * - `callback`: before or after a callback, as other work does.
   * - `instruction`: at a read of the clock or a write to a socket, as a frozen container or the garbage collector does.
   * - `idle`: while the process waits for I/O.
   * - `reply`: just after it has read the reply to a write.
   * - `poll`, `query`: just after it has sent `ROLE`, or `SENTINEL MASTER`.
   */
  readonly place: 'callback' | 'instruction' | 'idle' | 'reply' | 'poll' | 'query';
  /** How many such places the process passes first. */
  readonly skip: number;
  readonly ms: number;
  /** If set, `ms` begins only when this returns `true`. */
  readonly until?: (() => boolean) | undefined;
}

/** Something that the poll phase waits for. */
export interface Pollable {
  /** Since when it has had something to read. `Infinity` if it has nothing. */
  readonly readyAt: number;
  /** Whether it is read once more before the other ones are polled. */
  readonly readsAgain?: boolean;
  onReady(): void;
}

/** A timer or an immediate. */
export class Handle {
  isRef = true;
  dueAt = 0;
  intervalMs = 0;
  readonly run: () => void;

  constructor(run: () => void) {
    this.run = run;
  }

  ref(): this {
    this.isRef = true;
    return this;
  }

  unref(): this {
    this.isRef = false;
    return this;
  }
}

/** Runs the real queues of ticks and microtasks until both are empty. It cannot do so inside a microtask. */
const { _tickCallback: runTicks } = process as unknown as { readonly _tickCallback: () => void };

/** The process that core runs in: the event loop of Node.js, with its timers and its clock. */
export class ClientProcess {
  readonly timers: Set<Handle> = new Set<Handle>();
  readonly immediates: Set<Handle> = new Set<Handle>();
  /** The sockets and requests that may be ready. */
  readonly pollables: Set<Pollable> = new Set<Pollable>();
  /** The callbacks of the close phase. */
  readonly closing: (() => void)[] = [];
  /** `performance.nodeTiming` */
  readonly timing = { idleTime: 0, uvMetricsInfo: { loopCount: 0 } };
  /** The stalls so far, and the periods of other work. `to` is `Infinity` until the end. */
  readonly stops: { readonly from: number; to: number }[] = [];
  readonly setup: ProcessSetup;
  readonly random: Random;
  readonly #clock: VirtualClock;
  readonly #trace: Trace | undefined;
  readonly #armed: { readonly stall: Stall; left: number }[] = [];
  #hasExited = false;

  constructor(clock: VirtualClock, random: Random, trace: Trace | undefined, setup: ProcessSetup) {
    this.#clock = clock;
    this.random = random;
    this.#trace = trace;
    this.setup = setup;
  }

  get isStalled(): boolean {
    return this.stops.at(-1)?.to === Infinity;
  }

  /** The duration of each stop, or of its part, after `time`. */
  stopsSince(time: number): number[] {
    const { now } = this.#clock;
    return this.stops
      .filter(({ to }) => to > time)
      .map(({ from, to }) => Math.min(to, now) - Math.max(from, time));
  }

  startTimer(run: () => void, delayMs: number, repeats = false): Handle {
    const wholeMs = delayMs >= 1 && delayMs < 2 ** 31 ? Math.trunc(delayMs) : 1;
    const timer = new Handle(run);
    timer.dueAt = Math.floor(this.#clock.now) + wholeMs;
    timer.intervalMs = repeats ? wholeMs : 0;
    this.timers.add(timer);
    return timer;
  }

  startImmediate(run: () => void): Handle {
    const immediate = new Handle(run);
    this.immediates.add(immediate);
    return immediate;
  }

  /** Runs `handle` in the next poll phase, like an incoming request. */
  request(handle: () => void): void {
    const request: Pollable = {
      readyAt: this.#clock.now,
      onReady: () => this.pollables.delete(request) && handle(),
    };
    this.pollables.add(request);
  }

  readClock(): number {
    this.mayStall('instruction');
    this.#clock.advance(0.001);
    return this.#clock.now;
  }

  /** Blocks the event loop, as the application's own work does. */
  work(ms: number): void {
    this.#stop(ms);
  }

  stall(stall: Stall): void {
    this.#armed.push({ stall, left: stall.place === 'idle' ? 0 : stall.skip });
  }

  /** Cancels the stalls that have not begun. */
  disarm(): void {
    this.#armed.length = 0;
  }

  mayStall(place: Stall['place']): boolean {
    if (this.#armed.length === 0) return false;
    const index = this.#armed.findIndex((one) => one.stall.place === place && one.left-- <= 0);
    const [armed] = index < 0 ? [] : this.#armed.splice(index, 1);
    if (armed === undefined) return false;
    this.#trace?.log('process', `stalls (${place}) ${place === 'instruction' ? callers() : ''}`);
    this.#stop(armed.stall.ms, armed.stall.until);
    return true;
  }

  /** Runs the event loop until {@link exit}. Each iteration has timers, a poll, immediates and close callbacks. */
  run(): void {
    while (!this.#hasExited) {
      this.timing.uvMetricsInfo.loopCount++;
      // If the microtasks of the last timer are slow, libuv can run the timers again without a poll.
      if (this.#runTimers() && this.random.fraction() < 0.1) this.#runTimers();
      for (const pollable of this.#poll())
        do this.#call(() => pollable.onReady());
        while (pollable.readsAgain && !this.#hasExited);
      if (this.immediates.size > 0)
        for (const immediate of [...this.immediates])
          if (this.immediates.delete(immediate)) this.#call(immediate.run);
      if (this.closing.length > 0) for (const run of this.closing.splice(0).toReversed()) this.#call(run);
    }
  }

  exit(): void {
    this.#hasExited = true;
  }

  #runTimers(): boolean {
    const due: Handle[] = [];
    for (const timer of this.timers) if (timer.dueAt <= this.#clock.now) due.push(timer);
    if (due.length > 1) due.sort((a, b) => a.dueAt - b.dueAt);
    for (const timer of due) {
      if (!this.timers.delete(timer)) continue;
      timer.dueAt = Math.floor(this.#clock.now) + timer.intervalMs;
      if (timer.intervalMs > 0) this.timers.add(timer);
      this.#call(timer.run);
    }
    return due.length > 0;
  }

  /** A socket that becomes ready after this returns is not read until the next iteration. */
  #poll(): Pollable[] {
    const clock = this.#clock;
    const from = clock.now;
    let wakeAt = this.closing.length > 0 ? from : Infinity;
    for (const { isRef } of this.immediates) if (isRef) wakeAt = from;
    for (const { dueAt } of this.timers)
      wakeAt = Math.min(wakeAt, from + Math.max(0, dueAt - Math.floor(from)));
    let ready = this.#findReady();
    while (ready.length === 0 && clock.now < wakeAt && !this.#hasExited) {
      if (!this.mayStall('idle')) clock.advanceTo(Math.min(wakeAt, clock.nextAt));
      // After SIGCONT, `epoll_wait()` fails with EINTR. If a timer is due by then, libuv goes on without polling again.
      else if (clock.now >= wakeAt && this.random.oneIn(2)) break;
      if (this.pollables.size > 0) ready = this.#findReady();
    }
    this.timing.idleTime += clock.now - from;
    clock.advance(0.005);
    if (ready.length < 2) return ready;
    const ranks = ready.map(
      (one) => [this.setup.isPollOrdered ? one.readyAt : this.random.fraction(), one] as const,
    );
    return ranks.sort(([a], [b]) => a - b).map(([, one]) => one);
  }

  #findReady(): Pollable[] {
    const ready: Pollable[] = [];
    for (const one of this.pollables) if (one.readyAt < Infinity) ready.push(one);
    return ready;
  }

  #call(run: () => void): void {
    this.#work();
    run();
    this.#work();
    runTicks();
  }

  #work(): void {
    const { busy } = this.setup;
    if (busy > 0 && this.random.fraction() < busy) this.#stop(2 * 20 ** this.random.fraction());
    else this.#clock.advance(0.01);
    this.mayStall('callback');
  }

  #stop(durationMs: number, until = (): boolean => true): void {
    const stop = { from: this.#clock.now, to: Infinity };
    this.stops.push(stop);
    while (!until() && !this.#hasExited) this.#clock.advanceTo(this.#clock.nextAt);
    this.#clock.advance(durationMs);
    stop.to = this.#clock.now;
    this.#trace?.log('process', `resumes after ${(stop.to - stop.from).toFixed(1)} ms`);
  }
}

function callers(): string {
  const frames = new Error('stack').stack?.split('\n').slice(4, 10) ?? [];
  return frames.map((frame) => frame.trim().split(' ')[1]).join(' < ');
}
