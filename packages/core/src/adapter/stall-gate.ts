import { now } from '../clock.ts';
import { afterNextPoll, isLagging, mustWait } from '../resolver/event-loop-lag.ts';

/** After a wait for news, a client that need not wait again writes for this long. */
const graceMs = 25;

/** Keeps a client from writing while the process may have news of a failover to read. */
export class StallGate {
  readonly #resume: () => void;
  #isReading = false;
  /** The client has waited for news, and not written since. */
  #hasWaited = false;
  /** Until then the client need not wait for news again. */
  #excusedUntil = 0;

  /** `resume` is called when the client may write again. */
  constructor(resume: () => void) {
    this.#resume = resume;
  }

  /** Whether the client has to wait. */
  get mustBeRead(): boolean {
    return this.#isReading || this.#mustWait();
  }

  #mustWait(): boolean {
    if (!isLagging()) {
      this.#hasWaited = false;
      return false;
    }
    const at = now();
    if (at < this.#excusedUntil) return false;
    if (!mustWait(this.#hasWaited)) {
      this.#hasWaited = false;
      this.#excusedUntil = at + graceMs;
      return false;
    }
    this.#isReading = true;
    afterNextPoll(() => {
      this.#isReading = false;
      this.#hasWaited = true;
      this.#resume();
    });
    return true;
  }
}
