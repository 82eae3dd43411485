import { afterIo } from '../clock.ts';
import {
  admit,
  identityOf,
  knowsId,
  noMembers,
  removeSentinel,
  type Membership,
} from '../topology/identity/membership.ts';
import type { Report } from '../topology/replies/sentinel-messages.ts';
import type { SentinelEntry } from './sentinel-entry.ts';
import type { SourceListener } from './types.ts';

/**
 * The state of one master name in a sentinel set: its listeners, the sentinels that belong to its deployment, and its
 * refresh timer. Each name has its own jittered timer, because parsing the reports for hundreds of names at once
 * would stall the event loop.
 */
export class MonitoredName {
  readonly listeners: Set<SourceListener> = new Set();
  /** The keys of the sentinels that were accepted on their current connection. */
  readonly accepted: Set<string> = new Set();
  #membership: Membership = noMembers;
  readonly #refresh: () => void;
  #intervalMs: number | undefined;
  #cancel: () => void = () => {};

  constructor(refresh: () => void) {
    this.#refresh = refresh;
  }

  /** Whether a sentinel is known to belong to this master's deployment. */
  trusts({ key, id = '' }: SentinelEntry): boolean {
    return this.accepted.has(key) || knowsId(this.#membership, id);
  }

  /** Checks a sentinel's report. `displaced` has the keys of previously accepted sentinels that are foreign now. */
  admit(
    { key, id, origin }: SentinelEntry,
    report: Report,
    addressCount: number,
  ): { isAccepted: boolean; displaced: string[] } {
    const isMasterUp = [...this.listeners].some((listener) => listener.isMasterUp?.());
    const identity = identityOf(id, report, origin === 'configured');
    const [membership, verdict] = admit(this.#membership, key, identity, {
      connected: this.accepted,
      isMasterUp,
      addressCount,
    });
    this.#membership = membership;
    const displaced = verdict === 'replacement' ? [...this.accepted] : [];
    for (const one of displaced) this.accepted.delete(one);
    if (verdict !== 'foreign') this.accepted.add(key);
    return { isAccepted: verdict !== 'foreign', displaced };
  }

  remove(key: string): void {
    this.accepted.delete(key);
    // Keep the last member: without it, sentinels of this deployment could not be told apart from foreign ones.
    if (this.#membership.members.size > 1) this.#membership = removeSentinel(this.#membership, key);
  }

  /**
   * Sets the refresh interval. An unchanged interval keeps the running timer, so frequent events cannot postpone it.
   */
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
