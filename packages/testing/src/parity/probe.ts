import type { RedisClient } from '../wire/redis-client.ts';
import type { RunResult, ParityClient } from './types.ts';

const intervalMs = 50;
/** An operation that takes longer is treated as hung. */
const timeoutMs = 5000;

interface Write {
  readonly key: string;
  readonly sentAt: number;
  endedAt?: number;
  error?: string;
}

/** A simulated application: it starts a client, writes 20 times a second, and closes the client. */
export class Probe {
  readonly #client: ParityClient;
  readonly #prefix: string;
  readonly #writes: Write[] = [];
  readonly #beginAt = performance.now();
  #faultAt = 0;
  #startMs: number | undefined;
  #startError: string | undefined;
  #timer: NodeJS.Timeout | undefined;
  #endAt = 0;
  #works = false;
  #closeMs: number | undefined;

  constructor(client: ParityClient, prefix: string) {
    this.#client = client;
    this.#prefix = prefix;
  }

  async start(): Promise<void> {
    try {
      await this.#client.start();
    } catch (error) {
      this.#startError = messageOf(error);
    }
    this.#startMs = performance.now() - this.#beginAt;
    this.#timer = setInterval(() => void this.#write(), intervalMs);
  }

  /** Records the time of the fault. Later failures are attributed to it. */
  markFault(): void {
    this.#faultAt = performance.now();
  }

  /** Checks with one last write whether the client still works, then closes it. */
  async end(): Promise<void> {
    clearInterval(this.#timer);
    this.#endAt = performance.now();
    this.#works = await succeedsInTime(this.#client.set(`${this.#prefix}last`, '1'));
    const closingAt = performance.now();
    // A client that has already closed itself rejects, which counts as closed.
    if (await succeedsInTime(this.#client.close().catch(() => {})))
      this.#closeMs = performance.now() - closingAt;
    this.#client.destroy();
  }

  /** @param master The node that must have all acknowledged writes; `undefined` if there is no master. */
  async result(master: RedisClient | undefined): Promise<RunResult> {
    const acknowledged = this.#writes.filter(({ endedAt, error }) => endedAt !== undefined && !error);
    const failures = this.#writes.filter(({ error, endedAt = Infinity }) => error && endedAt < this.#endAt);
    const first = failures.find(({ endedAt = 0 }) => endedAt >= this.#faultAt);
    const ackTimes = acknowledged.map(({ endedAt = 0 }) => endedAt).filter((at) => at < this.#endAt);
    const marks = [this.#beginAt + (this.#startMs ?? 0), ...ackTimes.toSorted((a, b) => a - b), this.#endAt];
    const keys = acknowledged.map(({ key }) => key);
    const found = master && keys.length > 0 ? Number(await master.command('EXISTS', ...keys)) : keys.length;
    return {
      startMs: this.#startMs,
      startError: this.#startError,
      acknowledged: acknowledged.length,
      lost: keys.length - found,
      failed: failures.length,
      failsAfterMs: first?.endedAt && first.endedAt - this.#faultAt,
      firstError: (first ?? failures[0])?.error,
      gapMs: Math.max(...marks.slice(1).map((at, i) => at - (marks[i] ?? 0))),
      works: this.#works,
      closeMs: this.#closeMs,
    };
  }

  async #write(): Promise<void> {
    const write: Write = { key: `${this.#prefix}${this.#writes.length}`, sentAt: performance.now() };
    this.#writes.push(write);
    try {
      await this.#client.set(write.key, '1');
    } catch (error) {
      write.error = messageOf(error);
    }
    write.endedAt = performance.now();
  }
}

async function succeedsInTime(promise: Promise<unknown>): Promise<boolean> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<false>((resolve) => {
    timer = setTimeout(resolve, timeoutMs, false);
  });
  const done = promise.then(
    () => true,
    () => false,
  );
  return await Promise.race([done, timeout]).finally(() => clearTimeout(timer));
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
