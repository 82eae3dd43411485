import { setTimeout as sleep } from 'node:timers/promises';
import type { ReadMany } from '@switchmaster/testing';
import { longestGap } from '../scenario/gap.ts';
import type { Effect, Workload } from './workloads.ts';

/** Times are Unix times in milliseconds. */
export interface Operation {
  readonly key: string;
  readonly sentAt: number;
  settledAt?: number;
  error?: string;
  isTimeout?: boolean;
}

/** A write, and how often it took effect. */
export type CountedWrite = Readonly<Operation & Effect>;

/** What one client noticed of one fault. */
export interface TrafficResult {
  readonly acked: number;
  readonly lost: number;
  readonly duplicated: number;
  /** Writes that were rejected or got no reply. */
  readonly rejected: number;
  /** Those that got no reply. */
  readonly hung: number;
  /** Those that the library rejected with its `TimeoutError`. */
  readonly timedOut: number;
  /** Reads that were rejected, got no reply, or missed the cache. */
  readonly missed: number;
  /** The longest time without a write that survived. `null` if writes did not resume. */
  readonly writePauseMs: number | null;
  readonly readPauseMs: number | null;
  readonly errors: readonly string[];
  /** Every duplicated write, and the first few that were lost or rejected. */
  readonly traced: readonly CountedWrite[];
}

const hungAfterMs = 5000;
const keysPerRead = 200;
const maxTraced = 3;

/**
 * Writes and reads at a steady rate, without waiting for replies, from the moment it is created. Unlike the test
 * kit's `Writer`, it can send at an exact moment, and also looks up rejected writes, which may have run twice.
 */
export class Traffic {
  readonly #workload: Workload;
  readonly #prefix: string;
  #writes: Operation[] = [];
  #reads: Operation[] = [];
  readonly #timer: NodeJS.Timeout;
  readonly #startedAt = Date.now();
  #stoppedAt = Infinity;

  constructor(workload: Workload, prefix: string, perSecond: number) {
    this.#workload = workload;
    this.#prefix = prefix;
    const perTick = Math.ceil(perSecond / 200);
    this.#timer = setInterval(
      () => {
        for (let i = 0; i < perTick; i++) this.send();
      },
      (1000 * perTick) / perSecond,
    );
  }

  get isRunning(): boolean {
    return this.#stoppedAt === Infinity;
  }

  /** Starts one write and one read. */
  send(): void {
    const key = `${this.#prefix}${this.#writes.length}`;
    void record(this.#writes, key, () => this.#workload.write(key));
    void record(this.#reads, key, () => this.#workload.read());
  }

  /** Whether a write that was sent after this time has been acknowledged. */
  hasWrittenSince(at: number): boolean {
    return (this.#writes.findLast(succeeded)?.sentAt ?? 0) > at;
  }

  async stop(): Promise<void> {
    if (!this.isRunning) return;
    clearInterval(this.#timer);
    this.#stoppedAt = Date.now();
    const all = [...this.#writes, ...this.#reads];
    while (all.some(isPending) && Date.now() < this.#stoppedAt + hungAfterMs) await sleep(10);
    // Later replies must not change the result.
    this.#writes = structuredClone(this.#writes);
    this.#reads = structuredClone(this.#reads);
  }

  /** Looks up every write. Call it after {@link stop}. */
  async verify(onMaster: ReadMany): Promise<TrafficResult> {
    const writes: CountedWrite[] = [];
    for (let from = 0; from < this.#writes.length; from += keysPerRead) {
      const batch = this.#writes.slice(from, from + keysPerRead);
      const counts = await this.#workload.count(
        batch.map(({ key }) => key),
        onMaster,
      );
      for (const [i, write] of batch.entries()) writes.push({ ...write, runs: 0, ...counts[i] });
    }
    const lost = writes.filter((write) => succeeded(write) && write.runs === 0);
    const survived = writes.filter((write) => succeeded(write) && write.runs > 0);
    const duplicated = writes.filter(({ runs }) => runs > 1);
    const rejected = writes.filter((write) => !succeeded(write));
    const hasResumed = writes.slice(-10).some((write) => survived.includes(write));
    return {
      acked: lost.length + survived.length,
      lost: lost.length,
      duplicated: duplicated.length,
      rejected: rejected.length,
      hung: writes.filter(isPending).length,
      timedOut: writes.filter(({ isTimeout }) => isTimeout).length,
      missed: this.#reads.filter((read) => !succeeded(read)).length,
      writePauseMs: hasResumed ? this.#pauseOf(survived) : null,
      readPauseMs: this.#reads.slice(-10).some(succeeded)
        ? this.#pauseOf(this.#reads.filter(succeeded))
        : null,
      errors: [...new Set([...writes, ...this.#reads].flatMap(({ error }) => error ?? []))].slice(
        0,
        maxTraced,
      ),
      traced: [...duplicated, ...lost.slice(0, maxTraced), ...rejected.slice(0, maxTraced)],
    };
  }

  #pauseOf(operations: readonly Operation[]): number {
    const times = operations.flatMap(({ settledAt }) => settledAt ?? []);
    return longestGap(times, { from: this.#startedAt, to: this.#stoppedAt }).ms;
  }
}

async function record(operations: Operation[], key: string, run: () => unknown): Promise<void> {
  const operation: Operation = { key, sentAt: Date.now() };
  operations.push(operation);
  try {
    await run();
  } catch (error) {
    operation.error = error instanceof Error ? error.message || error.constructor.name : String(error);
    operation.isTimeout = error instanceof Error && error.constructor.name === 'TimeoutError';
  }
  operation.settledAt = Date.now();
}

function isPending({ settledAt }: Operation): boolean {
  return settledAt === undefined;
}

function succeeded(operation: Operation): boolean {
  return !isPending(operation) && operation.error === undefined;
}
