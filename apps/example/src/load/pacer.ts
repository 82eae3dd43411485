export interface PacerOptions {
  readonly ratePerSecond: () => number;
  /** Starts an operation, or returns `false` if too many are pending. */
  readonly startOperation: () => boolean;
}

const tickMs = 5;
/** After an event-loop stall, the pacer catches up on at most this much time. */
const catchUpMs = 50;

/** Starts operations at a steady rate, skipping them while too many are pending. */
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
    const maxDue = Math.max(1, catchUpMs * perMs);
    this.#due = Math.min(maxDue, this.#due + (now - this.#tickedAt) * perMs);
    this.#tickedAt = now;
    while (this.#due >= 1 && this.#options.startOperation()) this.#due -= 1;
  }
}
