import type { Random } from './random.ts';
import type { VirtualClock } from './clock.ts';

/** The network name of the process that runs the resolver. */
export const client = 'client';

/** Simulates reachability and latency. */
export class Network {
  /** Whether messages between sentinels can be lost or duplicated. */
  lossy = false;
  slow = false;
  /** The limit while the network is not slow. */
  maxLatencyMs = 12;
  readonly #clock: VirtualClock;
  readonly #random: Random;
  #island: ReadonlySet<string> = new Set();
  readonly #cut = new Set<string>();

  constructor(clock: VirtualClock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  isOpen(a: string, b: string): boolean {
    if (this.#island.size > 0 && this.#island.has(a) !== this.#island.has(b)) return false;
    return this.#cut.size === 0 || !this.#cut.has(pairOf(a, b));
  }

  /** Isolates these processes from all others. */
  partition(island: readonly string[]): void {
    this.#island = new Set(island);
  }

  cut(a: string, b: string): void {
    this.#cut.add(pairOf(a, b));
  }

  restore(a: string, b: string): void {
    this.#cut.delete(pairOf(a, b));
  }

  heal(): void {
    this.#island = new Set();
    this.#cut.clear();
    this.lossy = false;
    this.slow = false;
  }

  latencyMs(): number {
    return this.#random.between(1, this.slow ? 300 : this.maxLatencyMs);
  }

  later(arrive: () => void, distanceMs = 0): void {
    this.#clock.after(distanceMs + this.latencyMs(), arrive);
  }

  /** Sends a message that may be reordered, lost or duplicated. */
  send(from: string, to: string, arrive: () => void): void {
    if (!this.isOpen(from, to) || (this.lossy && this.#random.oneIn(3))) return;
    this.later(arrive);
    if (this.lossy && this.#random.oneIn(4)) this.later(arrive);
  }

  /** One direction of a TCP connection: ordered, without duplicates, and delayed while it is blocked. */
  stream(isBlocked: () => boolean, distanceMs = 0): Stream {
    return new Stream(this.#clock, () => distanceMs + this.latencyMs(), isBlocked);
  }
}

const retransmitMs = 60;

export class Stream {
  readonly #clock: VirtualClock;
  readonly #latencyMs: () => number;
  readonly #isBlocked: () => boolean;
  #last = 0;
  readonly #waiting: (() => void)[] = [];
  #closed = false;

  constructor(clock: VirtualClock, latencyMs: () => number, isBlocked: () => boolean) {
    this.#clock = clock;
    this.#latencyMs = latencyMs;
    this.#isBlocked = isBlocked;
  }

  push(arrive: () => void): void {
    this.#last = Math.max(this.#last, this.#clock.now + this.#latencyMs());
    this.#waiting.push(arrive);
    this.#clock.after(this.#last - this.#clock.now, () => this.#deliver());
  }

  close(): void {
    this.#closed = true;
  }

  #deliver(): void {
    if (this.#closed) return;
    if (this.#isBlocked()) {
      this.#clock.after(retransmitMs, () => this.#deliver());
      return;
    }
    this.#waiting.shift()?.();
  }
}

function pairOf(a: string, b: string): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}
