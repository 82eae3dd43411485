import { now } from '../clock.ts';
import { isCutOff } from '../topology/master/master-outage.ts';
import type { Topology } from '../topology/state/topology.ts';

/*
 * A resolver that has lost the master and most sentinels can miss a whole failover. A client's connection can survive
 * that outage and resume first, so replicas must confirm its writes. The resolver may be unable to reconnect, as at
 * `maxclients`, so this ends `hold.timeoutMs` after the first reply. The timeout runs once per outage.
 */

export class CutOffTimeout {
  #outage: { readonly timeoutMs: number; firstReplyAt: number } | undefined;

  /** Until this time, replicas must confirm each write. */
  get confirmUntil(): number {
    return this.#outage ? this.#outage.firstReplyAt + this.#outage.timeoutMs : -Infinity;
  }

  update(topology: Topology): void {
    const timeoutMs = topology.settings.holdTimeoutMs;
    if (timeoutMs === undefined || !isCutOff(topology)) this.#outage = undefined;
    else this.#outage ??= { timeoutMs, firstReplyAt: Infinity };
  }

  /** Call this when a client has a reply to a write that it wants to deliver. */
  start(): void {
    if (this.#outage?.firstReplyAt === Infinity) this.#outage.firstReplyAt = now();
  }
}
