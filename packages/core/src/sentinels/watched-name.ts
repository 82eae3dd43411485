import { afterReplies } from '../clock.ts';
import { noMembers, type Membership } from '../judgement/membership.ts';
import type { Watcher } from './contract.ts';

/**
 * The watchers of one master name, and the timer of its routine questions. Each name has its own moment, since the reports
 * on hundreds of names at once would stop the process. Its sentinels share that moment, so that it is disturbed only once.
 */
export class WatchedName {
  readonly watchers: Set<Watcher> = new Set();
  membership: Membership = noMembers;
  /** The keys of the sentinels that were accepted on their current connection. */
  readonly accepted: Set<string> = new Set();
  readonly #ask: () => void;
  #intervalMs: number | undefined;
  #cancel: () => void = () => {};

  constructor(ask: () => void) {
    this.#ask = ask;
  }

  /** Sets how often the sentinels are asked. The timer runs on if nothing changes, so that frequent news cannot put it off. */
  askEach(intervalMs: number): void {
    if (intervalMs === this.#intervalMs) return;
    this.#intervalMs = intervalMs;
    this.#askLater(intervalMs);
  }

  close(): void {
    this.#cancel();
  }

  #askLater(intervalMs: number): void {
    this.#cancel();
    this.#cancel = afterReplies(intervalMs * (0.8 + Math.random() * 0.4), () => {
      this.#askLater(intervalMs);
      this.#ask();
    });
  }
}
