import { clearInterval, setInterval } from 'node:timers';
import { LinkedList } from './linked-list.ts';

interface Entry {
  readonly dueAt: number;
  readonly expire: () => void;
}

/**
 * A set of timeouts with the same duration. Time does not count while `isPaused()` returns true, or during event-loop
 * stalls. GLIDE's own timers would include the time for which a command is held.
 */
export class Timeouts {
  readonly #entries = new LinkedList<Entry>();
  readonly #timeoutMs: number;
  readonly #tickMs: number;
  readonly #isPaused: () => boolean;
  #now = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(timeoutMs: number, isPaused: () => boolean) {
    this.#timeoutMs = timeoutMs;
    this.#tickMs = Math.min(Math.ceil(timeoutMs / 10), 100);
    this.#isPaused = isPaused;
  }

  add(expire: () => void): { remove(): void } {
    this.#timer ??= setInterval(() => this.#tick(), this.#tickMs).unref();
    return this.#entries.push({ dueAt: this.#now + this.#timeoutMs + this.#tickMs, expire });
  }

  #tick(): void {
    if (!this.#isPaused()) this.#now += this.#tickMs;
    for (let entry = this.#entries.first; entry; entry = this.#entries.first) {
      if (entry.dueAt > this.#now) return;
      this.#entries.removeFirst();
      entry.expire();
    }
    clearInterval(this.#timer);
    this.#timer = undefined;
  }
}
