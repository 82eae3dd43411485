/** An operation and its rate. */
export interface PacerOptions {
  readonly ratePerSecond: () => number;
  /** Returns `false` if there is no room for another operation. */
  readonly begin: () => boolean;
}

const tickMs = 5;
/** After the process stood still, the pacer catches up on this much time at most. */
const catchUpMs = 50;

/** Begins operations at a steady rate, and skips an operation if too many are pending. */
export class Pacer {
  readonly #options: PacerOptions;
  #timer: NodeJS.Timeout | undefined;
  #due = 0;
  #tickedAt = 0;

  constructor(options: PacerOptions) {
    this.#options = options;
  }

  start(): void {
    this.stop();
    this.#due = 0;
    this.#tickedAt = performance.now();
    this.#timer = setInterval(() => this.#tick(), tickMs);
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  #tick(): void {
    const now = performance.now();
    const perMs = this.#options.ratePerSecond() / 1000;
    const most = Math.max(1, catchUpMs * perMs);
    this.#due = Math.min(most, this.#due + (now - this.#tickedAt) * perMs);
    this.#tickedAt = now;
    while (this.#due >= 1 && this.#options.begin()) this.#due -= 1;
  }
}
