import { type ReadMany, Writer } from '@switchmaster/testing';
import type { Client } from '../clients/types.ts';
import { outageOf } from '../scenario/gap.ts';

/** What one client noticed of one failover. */
export interface TrafficResult {
  readonly acked: number;
  readonly lost: number;
  readonly duplicated: number;
  /** Writes that were rejected or got no reply. */
  readonly rejected: number;
  /** Reads that failed, or for a cache, missed. */
  readonly missed: number;
  /** `null` if writes did not resume. */
  readonly writePauseMs: number | null;
  readonly readPauseMs: number;
  readonly errors: readonly string[];
}

/** The key that is read. It is written once, before the first failover. */
export const readKey = 'constant';

const hungAfterMs = 2000;

/**
 * Writes and reads from the moment it is created. Each write increments a new key, so that a duplicate shows. A cache sets
 * the key instead.
 */
export class Traffic {
  readonly #client: Client;
  readonly #prefix: string;
  readonly #writes: Writer;
  readonly #reads: Writer;
  readonly #startedAt = performance.now();

  constructor(writing: Client, reading: Client, prefix: string, perSecond: number) {
    this.#client = writing;
    this.#prefix = prefix;
    const write = async (key: string, value: string): Promise<void> => {
      const reply = await (writing.incr?.(key) ?? writing.set(key, value));
      if (reply === false) throw new Error('The cache did not store the value.');
    };
    const read = async (): Promise<void> => {
      if (!(await reading.get(readKey))) throw new Error('A read missed.');
    };
    this.#writes = new Writer({ perSecond, prefix, set: write });
    this.#reads = new Writer({ perSecond, set: read });
    this.#writes.start();
    this.#reads.start();
  }

  /** Stops, and looks up every acknowledged write with `onMaster`. */
  async finish(onMaster: ReadMany): Promise<TrafficResult> {
    const window = { from: this.#startedAt, to: performance.now() };
    await Promise.all([this.#writes, this.#reads].map((writer) => writer.stop({ timeoutMs: hungAfterMs })));
    let duplicated = 0;
    // The writer expects each key to hold its own number.
    const readCounters: ReadMany = async (keys) => {
      const counters = await onMaster(keys);
      duplicated += counters.filter((counter) => Number(counter) > 1).length;
      return keys.map((key, i) => (counters[i] ? key.slice(this.#prefix.length) : null));
    };
    const { acked, lost, failed, hung, acks, errors } = await this.#writes.check(
      this.#client.readBack ?? readCounters,
    );
    const outage = outageOf(
      acks.map((ack) => ({ at: ack.atMs, lost: ack.lost })),
      window,
    );
    return {
      acked,
      lost,
      duplicated,
      rejected: failed + hung,
      missed: this.#reads.failed + this.#reads.pending,
      writePauseMs: outage.hasRecovered ? outage.ms : null,
      readPauseMs: this.#reads.longestGapMs,
      errors,
    };
  }
}
