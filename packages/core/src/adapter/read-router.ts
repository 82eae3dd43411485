import { isRead } from './commands.ts';

/** Commands between these depend on the state of their connection. */
const transactionStarts: ReadonlySet<string> = new Set(['watch', 'multi']);
const transactionEnds: ReadonlySet<string> = new Set(['unwatch', 'exec', 'discard']);

/** Tracks whether a client or a pool has written so recently that a replica may not have the write yet. */
export class RecentWrites {
  readonly #afterWriteMs: number;
  readonly #now: () => number;
  #inFlight = 0;
  #wroteAt = -Infinity;

  constructor(afterWriteMs: number, now: () => number = () => performance.now()) {
    this.#afterWriteMs = afterWriteMs;
    this.#now = now;
  }

  get areRecent(): boolean {
    return this.#inFlight > 0 || this.#now() - this.#wroteAt < this.#afterWriteMs;
  }

  /** Records a write. Call the returned function when its reply arrives. */
  write(): () => void {
    this.#inFlight++;
    return this.#onReply;
  }

  readonly #onReply = (): void => {
    if (--this.#inFlight === 0) this.#wroteAt = this.#now();
  };
}

/** Routes reads to a replica, except when that could miss a recent write or break a transaction. */
export class ReadRouter {
  readonly #writes: RecentWrites;
  #isInTransaction = false;

  constructor(writes: RecentWrites) {
    this.#writes = writes;
  }

  /** Call this for each command in order, with its lowercase name. */
  leadsToReplica(name: string): boolean {
    if (transactionStarts.has(name)) this.#isInTransaction = true;
    else if (transactionEnds.has(name)) this.#isInTransaction = false;
    return !this.#isInTransaction && isRead(name) && !this.#writes.areRecent;
  }
}
