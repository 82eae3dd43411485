import type { VirtualClock } from './clock.ts';

/** The process that the resolver runs in. It can be stopped, as by a CPU limit or a frozen container. */
export class ClientProcess {
  /** When the last stop ended, or will end. */
  resumesAt = 0;
  /** How long the data that is being read may have waited, like `maxEventAgeMs()`. */
  maxEventAgeMs = 0;
  readonly #clock: VirtualClock;
  readonly #reads: (() => void)[] = [];
  readonly #timers: (() => void)[] = [];
  readonly #stops: { readonly from: number; readonly to: number }[] = [];
  #isStopped = false;

  constructor(clock: VirtualClock) {
    this.#clock = clock;
  }

  stop(durationMs: number): void {
    if (this.#isStopped) return;
    this.#isStopped = true;
    this.resumesAt = this.#clock.now + durationMs;
    this.#stops.push({ from: this.#clock.now, to: this.resumesAt });
    this.#clock.after(durationMs, () => {
      this.#isStopped = false;
      this.maxEventAgeMs = durationMs;
      // As with `deadline()` in `clock.ts`, sockets are read before timeouts expire.
      for (const run of [...this.#reads.splice(0), ...this.#timers.splice(0)]) run();
      this.maxEventAgeMs = 0;
    });
  }

  /** The duration of each stop, or of its part, after `time`. */
  stopsSince(time: number): number[] {
    return this.#stops.filter(({ to }) => to > time).map(({ from, to }) => to - Math.max(from, time));
  }

  /** Handles data from a socket now, or when the process resumes. */
  read(handle: () => void): void {
    if (this.#isStopped) this.#reads.push(handle);
    else handle();
  }

  /** A timer of this process. Returns a function that cancels it. */
  after(delayMs: number, run: () => void): () => void {
    let isCancelled = false;
    const fire = (): void => (isCancelled ? undefined : run());
    this.#clock.after(delayMs, () => (this.#isStopped ? void this.#timers.push(fire) : fire()));
    return () => void (isCancelled = true);
  }
}
