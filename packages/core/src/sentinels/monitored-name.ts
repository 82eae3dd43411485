import { afterIo } from '../clock.ts';
import { noMembers, type Membership } from '../topology/membership.ts';
import type { SourceListener } from './types.ts';

/**
 * The watchers of one master name, and the timer of its routine questions. Each name has its own moment, since the reports
 * on hundreds of names at once would stop the process. Its sentinels share that moment, so that it is disturbed only once.
 */
export class MonitoredName {
  readonly listeners: Set<SourceListener> = new Set();
  membership: Membership = noMembers;
  /** The keys of the sentinels that were accepted on their current connection. */
  readonly accepted: Set<string> = new Set();
  readonly #refresh: () => void;
  #intervalMs: number | undefined;
  #cancel: () => void = () => {};

  constructor(refresh: () => void) {
    this.#refresh = refresh;
  }

  /** Sets how often the sentinels are asked. The timer runs on if nothing changes, so that frequent news cannot put it off. */
  setRefreshInterval(intervalMs: number): void {
    if (intervalMs === this.#intervalMs) return;
    this.#intervalMs = intervalMs;
    this.#scheduleRefresh(intervalMs);
  }

  close(): void {
    this.#cancel();
  }

  #scheduleRefresh(intervalMs: number): void {
    this.#cancel();
    this.#cancel = afterIo(intervalMs * (0.8 + Math.random() * 0.4), () => {
      this.#scheduleRefresh(intervalMs);
      this.#refresh();
    });
  }
}
