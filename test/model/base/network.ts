import type { Random } from '@switchmaster/test-support/random';
import type { VirtualClock } from './clock.ts';
import { affecting, FaultLog } from './fault-log.ts';

/** The network name of the process that runs the resolver. */
export const client = 'client';

/** The processes lie on a line, with the client at 0. The latency between two of them is their distance plus jitter. */
export interface Geography {
  /** By name, in milliseconds. Default 0. */
  readonly positions: Readonly<Record<string, number>>;
  readonly jitterMs: number;
}

/** Simulates reachability and latency. */
export class Network {
  readonly faults: FaultLog;
  /** `lossy`: messages between sentinels can be lost or duplicated. */
  readonly #degraded = new Set<'slow' | 'lossy'>();
  readonly #geography: Geography | undefined;
  readonly #clock: VirtualClock;
  readonly #random: Random;
  #island: ReadonlySet<string> = new Set();
  readonly #cut = new Set<string>();

  /** Without a geography, each latency is 1 to 12 ms. */
  constructor(clock: VirtualClock, random: Random, geography: Geography | undefined) {
    this.faults = new FaultLog(clock);
    this.#geography = geography;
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
    this.faults.end('network partition');
    this.faults.begin('network partition', (a, b) => island.includes(a) !== island.includes(b));
  }

  cut(a: string, b: string): void {
    this.#cut.add(pairOf(a, b));
    this.faults.begin(`network cut ${pairOf(a, b)}`, affecting(a, b));
  }

  degrade(how: 'slow' | 'lossy'): void {
    this.#degraded.add(how);
    if (how === 'slow') this.faults.begin('network slow', (a, b) => a !== b);
  }

  restore(a: string, b: string): void {
    this.#cut.delete(pairOf(a, b));
    this.faults.end(`network cut ${pairOf(a, b)}`);
  }

  heal(): void {
    this.#island = new Set();
    this.#cut.clear();
    this.#degraded.clear();
    this.faults.end('network');
  }

  latencyMs(from: string = client, to: string = client): number {
    const fraction = this.#random.fraction();
    if (this.#geography === undefined) return 1 + fraction * (this.#degraded.has('slow') ? 299 : 11);
    const { positions, jitterMs } = this.#geography;
    return 0.05 + Math.abs((positions[from] ?? 0) - (positions[to] ?? 0)) + jitterMs * fraction ** 4;
  }

  /** Between the client and a server, while the network is not slow. */
  maxLatencyMs(server: string): number {
    return this.#geography
      ? Math.abs(this.#geography.positions[server] ?? 0) + this.#geography.jitterMs + 1
      : 13;
  }

  later(arrive: () => void): void {
    this.#clock.after(this.latencyMs(), arrive);
  }

  /** Sends a message that may be reordered, lost or duplicated. */
  send(from: string, to: string, arrive: () => void): void {
    const isLossy = this.#degraded.has('lossy');
    if (!this.isOpen(from, to) || (isLossy && this.#random.oneIn(3))) return;
    this.#clock.after(this.latencyMs(from, to), arrive);
    if (isLossy && this.#random.oneIn(4)) this.later(arrive);
  }

  stream(from: string, to: string): Stream {
    return new Stream(this.#clock, this, from, to);
  }
}

const retransmitMs = 60;

/** One direction of a TCP connection: ordered, without duplicates, and delayed while it is blocked. */
export class Stream {
  /** When the last packets that had been dropped were retransmitted. */
  blockedUntil: number = -Infinity;
  isPaused?: () => boolean;
  readonly #clock: VirtualClock;
  readonly #network: Network;
  readonly #from: string;
  readonly #to: string;
  #sentAt = -1;
  #arrivesAt = 0;
  readonly #blocked: (() => void)[] = [];
  #closed = false;

  constructor(clock: VirtualClock, network: Network, from: string, to: string) {
    this.#clock = clock;
    this.#network = network;
    this.#from = from;
    this.#to = to;
  }

  /** Returns the delay. What is sent at the same moment travels together, unless it has `extraMs`. */
  push(arrive: () => void, extraMs = 0): number {
    const { now } = this.#clock;
    if (now !== this.#sentAt || extraMs > 0)
      this.#arrivesAt = Math.max(
        this.#arrivesAt,
        now + this.#network.latencyMs(this.#from, this.#to) + extraMs,
      );
    this.#sentAt = now;
    this.#clock.at(this.#arrivesAt, () => this.#blocked.push(arrive) === 1 && this.#deliver());
    return this.#arrivesAt - now;
  }

  close(): void {
    this.#closed = true;
  }

  #deliver(): void {
    if (this.#closed) return;
    if (this.isPaused?.()) this.#clock.after(retransmitMs, () => this.#deliver());
    else if (this.#network.isOpen(this.#from, this.#to))
      while (this.#blocked.length > 0) this.#blocked.shift()?.();
    else this.#clock.at((this.blockedUntil = this.#clock.now + retransmitMs), () => this.#deliver());
  }
}

function pairOf(a: string, b: string): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}
