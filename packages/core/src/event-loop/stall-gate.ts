import { now } from '../clock.ts';
import { afterNextPoll, isLagging, mustWait } from './event-loop-lag.ts';
import { areIterationsSlow } from './stalls.ts';

/** If the event loop is still slow after a wait, the client may write for this long before it waits again. */
const graceMs = 25;

/**
 * Keeps a client from writing after an event-loop stall, until the sentinel events that arrived meanwhile have been
 * read.
 */
export class StallGate {
  readonly #resume: () => void;
  #isWaiting = false;
  /** The client has waited for a poll and has not written since. */
  #hasWaited = false;
  #graceUntil = 0;

  /** `resume` is called when the client may write again. */
  constructor(resume: () => void) {
    this.#resume = resume;
  }

  get isWaiting(): boolean {
    return this.#isWaiting;
  }

  /** Whether the client must wait. If so, `resume` will be called. `isExempt` counts only while every iteration is slow. */
  blocks(isExempt?: () => boolean): boolean {
    if (this.#isWaiting) return true;
    // After a single stall, the wait is short, and also shows whether the connection has closed meanwhile.
    if (!isLagging() || (areIterationsSlow() && isExempt?.())) {
      this.#hasWaited = false;
      return false;
    }
    const at = now();
    if (at < this.#graceUntil) return false;
    if (!mustWait(this.#hasWaited)) {
      this.#hasWaited = false;
      this.#graceUntil = at + graceMs;
      return false;
    }
    this.#isWaiting = true;
    afterNextPoll(() => {
      this.#isWaiting = false;
      this.#hasWaited = true;
      this.#resume();
    });
    return true;
  }
}
