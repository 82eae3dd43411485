/**
 * The longest time for which a lane has waited for a successful operation, in total and since the last fault. The
 * pause between a success and the next operation does not count. All times are from one clock.
 */
export class LongestGap {
  totalMs = 0;
  sinceFaultMs = 0;
  #endedAt = 0;
  #begunAt = Infinity;
  #hasHadFault = false;

  /** Notes that an operation started at `at`, which begins a gap unless one is open. */
  beginAt(at: number): void {
    this.#begunAt = Math.min(this.#begunAt, Math.max(this.#endedAt, at));
  }

  /** Notes that the open gap, if there is one, has lasted until `at`. */
  extendTo(at: number, isAfterFault: boolean = true): void {
    this.totalMs = Math.max(this.totalMs, at - this.#begunAt);
    if (this.#hasHadFault && isAfterFault)
      this.sinceFaultMs = Math.max(this.sinceFaultMs, at - this.#begunAt);
  }

  /** Ends the open gap. The next one begins no earlier than `at`. */
  endAt(at: number): void {
    this.#endedAt = Math.max(this.#endedAt, at);
    this.#begunAt = Infinity;
  }

  recordFault(): void {
    this.#hasHadFault = true;
    this.sinceFaultMs = 0;
  }
}
