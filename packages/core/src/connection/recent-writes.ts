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
