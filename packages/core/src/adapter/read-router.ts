import { isRead } from './commands.ts';

/** Between these, a connection has a state that its commands depend on. */
const begins: ReadonlySet<string> = new Set(['watch', 'multi']);
const ends: ReadonlySet<string> = new Set(['unwatch', 'exec', 'discard']);

/** The writes of a client or a pool. For a while, a replica may lack them. */
export class RecentWrites {
  readonly #afterWriteMs: number;
  readonly #now: () => number;
  #writing = 0;
  #wroteAt = -Infinity;

  constructor(afterWriteMs: number, now: () => number = () => performance.now()) {
    this.#afterWriteMs = afterWriteMs;
    this.#now = now;
  }

  get areRecent(): boolean {
    return this.#writing > 0 || this.#now() - this.#wroteAt < this.#afterWriteMs;
  }

  /** A write was given. The returned function is to be called when it has its answer. */
  write(): () => void {
    this.#writing++;
    return this.#answered;
  }

  readonly #answered = (): void => {
    if (--this.#writing === 0) this.#wroteAt = this.#now();
  };
}

/** Decides whether the master or a replica gets a command, so that a client reads what it has written. */
export class ReadRouter {
  readonly #writes: RecentWrites;
  #isBound = false;

  constructor(writes: RecentWrites) {
    this.#writes = writes;
  }

  /** To be called with the name of each command, in small letters and in the order in which they are given. */
  leadsToReplica(name: string): boolean {
    if (begins.has(name)) this.#isBound = true;
    else if (ends.has(name)) this.#isBound = false;
    return !this.#isBound && isRead(name) && !this.#writes.areRecent;
  }
}
