/** The longest time between two events of a series, in total and since the last fault. All times are from one clock. */
export class LongestGap {
  totalMs = 0;
  sinceFaultMs = 0;
  #lastAt = 0;
  #hasHadFault = false;

  /** Notes that there was no event from the last one until `at`. */
  extendTo(at: number, isAfterFault: boolean = true): void {
    this.totalMs = Math.max(this.totalMs, at - this.#lastAt);
    if (this.#hasHadFault && isAfterFault) this.sinceFaultMs = Math.max(this.sinceFaultMs, at - this.#lastAt);
  }

  recordFault(): void {
    this.#hasHadFault = true;
    this.sinceFaultMs = 0;
  }

  /** Starts the next gap. */
  restartAt(at: number): void {
    this.#lastAt = Math.max(this.#lastAt, at);
  }
}
