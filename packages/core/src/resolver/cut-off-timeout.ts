import { now } from '../clock.ts';
import { contactOf } from '../topology/master/master-outage.ts';
import type { Topology } from '../topology/state/topology.ts';

/*
 * A resolver that has lost the master and most sentinels can miss a whole failover. A client's connection can survive
 * that outage and resume first, so replicas must confirm its writes until a majority has reported, or traffic has moved.
 * That may never happen, so it ends `hold.timeoutMs` after the master's first reply. The timeout runs once per outage.
 */

interface Outage {
  readonly master: Topology['master'];
  readonly timeoutMs: number;
  firstReplyAt: number;
}

export class CutOffTimeout {
  #outage: Outage | undefined;

  /** Until this time, replicas must confirm each write. */
  get confirmUntil(): number {
    return this.#outage ? this.#outage.firstReplyAt + this.#outage.timeoutMs : -Infinity;
  }

  update(topology: Topology): void {
    const { master, settings } = topology;
    const { holdTimeoutMs: timeoutMs, standalone } = settings;
    if (timeoutMs === undefined || standalone) return;
    const contact = contactOf(topology);
    if (contact === 'master') this.start();
    const hasExpired = contact === 'master' && now() >= this.confirmUntil;
    if (contact === 'majority' || hasExpired || this.#outage?.master !== master) this.#outage = undefined;
    if (contact === 'neither') this.#outage ??= { master, timeoutMs, firstReplyAt: Infinity };
  }

  /** Call this when the master has replied, or a client wants to deliver its reply to a write. */
  start(): void {
    if (this.#outage?.firstReplyAt === Infinity) this.#outage.firstReplyAt = now();
  }
}
