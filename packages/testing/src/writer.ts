import { eventually } from './eventually.ts';

/** What a {@link Writer} writes with, and how. */
export interface WriterOptions {
  /** Writes one key. Its promise is the acknowledgement. */
  readonly set: (key: string, value: string) => Promise<unknown>;
  /** How many writes to begin per second. Default: 1000. */
  readonly perSecond?: number | undefined;
  /** How many writes may be without an answer before no further one is begun. Default: 50. */
  readonly maxPending?: number | undefined;
  /** What every key begins with. Writers that share a server need one each. Default: `write:`. */
  readonly prefix?: string | undefined;
}

/** A run of acknowledged writes that are all lost, such as the last writes of a killed master. */
export interface LostRun {
  readonly count: number;
  /** When the first write of the run was acknowledged, by `performance.now()`. */
  readonly fromMs: number;
  /** When the last write of the run was acknowledged. */
  readonly toMs: number;
  /** When the next write that is still there was acknowledged. Undefined: there is none. */
  readonly untilMs: number | undefined;
}

/** What a writer has seen. */
export interface WriterStats {
  /** Writes that were acknowledged. */
  readonly acked: number;
  /** Writes that were acknowledged and are not on the master. */
  readonly lost: number;
  /** Writes that were rejected. */
  readonly failed: number;
  /** Writes that had neither been acknowledged nor rejected when the writer gave up. */
  readonly hung: number;
  /** The longest time without an acknowledgement, in milliseconds. */
  readonly longestGapMs: number;
  /** The time from the first lost write to the last, in milliseconds. */
  readonly lostForMs: number;
  /** The lost writes, in the order in which they were begun. */
  readonly lostRuns: readonly LostRun[];
  /** The messages of the rejections, each once. */
  readonly errors: readonly string[];
  /** Each acknowledgement in order: when it came, by `performance.now()`, and whether the write is gone. */
  readonly acks: readonly { readonly atMs: number; readonly lost: boolean }[];
}

/** Reads the values of keys: `null` for one that is absent. */
export type ReadMany = (keys: readonly string[]) => Promise<readonly (string | null)[]>;

/** Options of {@link Writer.stop}. */
export interface StopOptions {
  /** How long to wait for the writes in flight, in milliseconds. Default: 20000. */
  readonly timeoutMs?: number | undefined;
  /** @deprecated Use `timeoutMs`. */
  readonly patienceMs?: number | undefined;
}

interface Acknowledgement {
  readonly number: number;
  readonly at: number;
}

const keysPerRead = 500;

/**
 * Writes a new key at a steady pace and records every acknowledgement, so that what was acknowledged and lost
 * can be counted key by key.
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

  /** How many writes have no answer yet. */
  get pending(): number {
    return this.#pending;
  }

  /** When the last write was acknowledged, as `performance.now()` tells it. */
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

  start(): void {
    if (this.#timer) return;
    this.#lastAckAt = this.#lastTickAt = performance.now();
    this.#timer = setInterval(() => this.#tick(), tickMs(this.#options.perSecond));
  }

  /** Resolves after `count` more acknowledgements: the way to know that writing goes on. */
  async more(count: number, options: { readonly timeoutMs?: number | undefined } = {}): Promise<void> {
    const target = this.acked + count;
    const check = (): boolean => {
      if (this.acked >= target) return true;
      throw new Error(
        `${target - this.acked} to come, ${this.#pending} under way, ${this.#failed} failed: ${this.#errorSummary}`,
      );
    };
    await eventually(check, {
      timeoutMs: options.timeoutMs ?? 20_000,
      what: `${count} more acknowledgements`,
    });
  }

  /** Begins no further write, and resolves when all have their answer or the patience is over. */
  async stop(options: StopOptions = {}): Promise<void> {
    clearInterval(this.#timer);
    this.#timer = undefined;
    // oxlint-disable-next-line typescript/no-deprecated
    const timeoutMs = options.timeoutMs ?? options.patienceMs ?? 20_000;
    const deadline = performance.now() + timeoutMs;
    while (this.#pending > 0 && performance.now() < deadline)
      await new Promise((resolve) => setTimeout(resolve, 5));
    if (this.#pending > 0) this.#recordGap();
  }

  /** Looks every acknowledged key up on the master. */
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
    // Catches up on the writes that a busy machine has missed, but not in one burst.
    this.#due = Math.min(this.#due + ((now - this.#lastTickAt) * perSecond) / 1000, perSecond / 20);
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
    this.#recordGap();
    this.#acked.push({ number, at: this.#lastAckAt });
  }

  #reject(error: unknown): void {
    this.#failed++;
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

/** A slow writer need not wake its process each millisecond. */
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
