import { eventually } from './eventually.ts';

/** Options of a {@link Writer}. */
export interface WriterOptions {
  /** Writes one key. The write counts as acknowledged when the promise resolves. */
  readonly set: (key: string, value: string) => Promise<unknown>;
  /** How many writes to start per second. Default: 1000. */
  readonly perSecond?: number | undefined;
  /** The maximum number of writes in flight. Default: 50. */
  readonly maxPending?: number | undefined;
  /** The key prefix. Writers that share a server need different ones. Default: `write:`. */
  readonly prefix?: string | undefined;
}

/** Consecutive acknowledged writes that were all lost, such as the last writes to a killed master. */
export interface LostRun {
  readonly count: number;
  /** When the first write of the run was acknowledged, by `performance.now()`. */
  readonly fromMs: number;
  /** When the last write of the run was acknowledged. */
  readonly toMs: number;
  /** When the next write that survived was acknowledged, or `undefined` if there is none. */
  readonly untilMs: number | undefined;
}

/** The result of {@link Writer.check}. */
export interface WriterStats {
  /** Writes that were acknowledged. */
  readonly acked: number;
  /** Writes that were acknowledged and are not on the master. */
  readonly lost: number;
  /** Writes that were rejected. */
  readonly failed: number;
  /** Writes that were still in flight when the writer stopped waiting. */
  readonly hung: number;
  /** The longest time without an acknowledgement, in milliseconds. It includes an outage that lasted until `stop()`. */
  readonly longestGapMs: number;
  /** The time from the first lost write to the last, in milliseconds. */
  readonly lostForMs: number;
  /** The lost writes, in the order in which they were sent. */
  readonly lostRuns: readonly LostRun[];
  /** The distinct error messages of the rejected writes. */
  readonly errors: readonly string[];
  /** Every acknowledgement in order, with its `performance.now()` time and whether the write was lost. */
  readonly acks: readonly { readonly atMs: number; readonly lost: boolean }[];
}

/** Reads the values of keys, as `MGET` does: `null` for a missing key. */
export type ReadMany = (keys: readonly string[]) => Promise<readonly (string | null)[]>;

/** Options of {@link Writer.stop}. */
export interface StopOptions {
  /** How long to wait for the writes in flight, in milliseconds. Default: 20000. */
  readonly timeoutMs?: number | undefined;
}

interface Acknowledgement {
  readonly number: number;
  readonly at: number;
}

const keysPerRead = 500;

/**
 * Writes new keys at a steady rate and records every acknowledgement, so that lost writes can be counted exactly.
 *
 * @example
 * ```ts
 * const writer = new Writer({ set: (key, value) => redis.set(key, value) });
 * writer.start();
 * await cluster.failover();
 * await writer.stop();
 * const { lost } = await writer.check((keys) => masterNow.mget(...keys));
 * ```
 */
export class Writer {
  readonly #options: WriterOptions;
  readonly #acked: Acknowledgement[] = [];
  readonly #errors = new Set<string>();
  #started = 0;
  #pending = 0;
  #failed = 0;
  #isFailing = false;
  #longestGapMs = 0;
  #resumedAt = 0;
  #lastAckAt = 0;
  #lastTickAt = 0;
  #due = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: WriterOptions) {
    this.#options = options;
  }

  /** How many writes were acknowledged so far. */
  get acked(): number {
    return this.#acked.length;
  }

  /** How many writes were rejected so far. */
  get failed(): number {
    return this.#failed;
  }

  /** How many writes are in flight. */
  get pending(): number {
    return this.#pending;
  }

  /** When the last write was acknowledged, by `performance.now()`. */
  get lastAckAt(): number {
    return this.#lastAckAt;
  }

  /** The longest time without an acknowledgement so far, in milliseconds. */
  get longestGapMs(): number {
    return this.#longestGapMs;
  }

  /** When the longest time without an acknowledgement ended, by `performance.now()`. */
  get resumedAt(): number {
    return this.#resumedAt;
  }

  /** Starts writing. */
  start(): void {
    if (this.#timer) return;
    this.#lastAckAt = this.#lastTickAt = performance.now();
    this.#timer = setInterval(() => this.#tick(), tickMs(this.#options.perSecond));
  }

  /** Resolves after `count` more acknowledgements. Use it to check that writes still succeed. */
  async more(count: number, options: { readonly timeoutMs?: number | undefined } = {}): Promise<void> {
    const target = this.acked + count;
    const check = (): boolean => {
      if (this.acked >= target) return true;
      throw new Error(
        `${target - this.acked} remaining, ${this.#pending} in flight, ${this.#failed} failed: ${this.#errorSummary}`,
      );
    };
    await eventually(check, {
      timeoutMs: options.timeoutMs ?? 20_000,
      what: `${count} more acknowledgements`,
    });
  }

  /** Stops writing, and waits until no write is in flight or the timeout expires. */
  async stop(options: StopOptions = {}): Promise<void> {
    const wasWriting = this.#timer !== undefined;
    clearInterval(this.#timer);
    this.#timer = undefined;
    const timeoutMs = options.timeoutMs ?? 20_000;
    const deadline = performance.now() + timeoutMs;
    while (this.#pending > 0 && performance.now() < deadline)
      await new Promise((resolve) => setTimeout(resolve, 5));
    if (this.#pending > 0) this.#recordGap();
    else if (wasWriting && this.#isFailing)
      this.#longestGapMs = Math.max(this.#longestGapMs, performance.now() - this.#lastAckAt);
  }

  /** Reads every acknowledged key with `read`, normally from the current master, and counts the missing ones. */
  async check(read: ReadMany): Promise<WriterStats> {
    const lost = new Set<Acknowledgement>();
    for (let from = 0; from < this.#acked.length; from += keysPerRead) {
      const acks = this.#acked.slice(from, from + keysPerRead);
      const values = await read(acks.map(({ number }) => this.#key(number)));
      for (const [i, ack] of acks.entries()) if (values[i] !== String(ack.number)) lost.add(ack);
    }
    const lostAt = [...lost].map(({ at }) => at);
    return {
      acked: this.acked,
      lost: lost.size,
      failed: this.#failed,
      hung: this.#pending,
      longestGapMs: Math.round(this.#longestGapMs),
      lostForMs: Math.round((lostAt.at(-1) ?? 0) - (lostAt[0] ?? 0)),
      lostRuns: findLostRuns(this.#acked, lost),
      errors: [...this.#errors],
      acks: this.#acked.map((ack) => ({ atMs: ack.at, lost: lost.has(ack) })),
    };
  }

  #tick(): void {
    const { perSecond = 1000, maxPending = 50 } = this.#options;
    const now = performance.now();
    // Catch up on the writes that a busy machine missed, but limit the size of the burst.
    const maxBurst = Math.max(2, perSecond / 20);
    this.#due = Math.min(this.#due + ((now - this.#lastTickAt) * perSecond) / 1000, maxBurst);
    this.#lastTickAt = now;
    for (; this.#due >= 1 && this.#pending < maxPending; this.#due--) this.#write(this.#started++);
  }

  #write(number: number): void {
    this.#pending++;
    this.#set(number).then(
      () => this.#settled(() => this.#acknowledge(number)),
      (error: unknown) => this.#settled(() => this.#reject(error)),
    );
  }

  async #set(number: number): Promise<void> {
    await this.#options.set(this.#key(number), String(number));
  }

  #settled(record: () => void): void {
    this.#pending--;
    record();
  }

  #acknowledge(number: number): void {
    this.#isFailing = false;
    this.#recordGap();
    this.#acked.push({ number, at: this.#lastAckAt });
  }

  #reject(error: unknown): void {
    this.#failed++;
    this.#isFailing = true;
    this.#errors.add(error instanceof Error ? error.message : String(error));
  }

  #recordGap(): void {
    const now = performance.now();
    const gapMs = now - this.#lastAckAt;
    this.#lastAckAt = now;
    if (gapMs <= this.#longestGapMs) return;
    this.#longestGapMs = gapMs;
    this.#resumedAt = now;
  }

  get #errorSummary(): string {
    return [...this.#errors].join('; ') || 'no error';
  }

  #key(number: number): string {
    return `${this.#options.prefix ?? 'write:'}${number}`;
  }
}

/** A slow writer does not need to wake the process every millisecond. */
function tickMs(perSecond = 1000): number {
  return Math.max(1, Math.min(10, Math.floor(1000 / perSecond)));
}

function findLostRuns(acked: readonly Acknowledgement[], lost: ReadonlySet<Acknowledgement>): LostRun[] {
  const found: LostRun[] = [];
  let run: Acknowledgement[] = [];
  const end = (next?: Acknowledgement): void => {
    const [first] = run;
    if (!first) return;
    const toMs = run.reduce((latest, { at }) => Math.max(latest, at), 0);
    found.push({ count: run.length, fromMs: first.at, toMs, untilMs: next?.at });
    run = [];
  };
  for (const ack of acked.toSorted((a, b) => a.number - b.number)) {
    if (lost.has(ack)) run.push(ack);
    else end(ack);
  }
  end();
  return found;
}
