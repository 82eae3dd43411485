import { immediate } from '../clock.ts';
import { isLagging, isPromotionExpected } from '../event-loop/event-loop-lag.ts';

/**
 * Tracks until when this process has acknowledged writes. Only a replication offset that is queried after that, and before
 * the promotion, proves a move lossless. A busy process would often miss that moment with its regular polls.
 */
export class Acknowledgements {
  #through = -Infinity;
  #isPollScheduled = false;
  readonly #pollMaster: () => void;

  constructor(pollMaster: () => void) {
    this.#pollMaster = pollMaster;
  }

  /** When the latest acknowledged reply was read. */
  get through(): number {
    return this.#through;
  }

  record(readAt: number): void {
    if (readAt <= this.#through) return;
    this.#through = readAt;
    if (this.#isPollScheduled || !(isPromotionExpected() || isLagging())) return;
    this.#isPollScheduled = true;
    immediate(() => {
      this.#isPollScheduled = false;
      this.#pollMaster();
    });
  }
}
