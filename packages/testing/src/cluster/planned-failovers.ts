import type { ClusterSentinel, Member } from './member.ts';
import { PollingClient } from './polling-client.ts';
import { masterAddress, masterRow } from './sentinel-view.ts';

interface PlannedFailover {
  readonly leader: ClusterSentinel;
  readonly from: string | undefined;
  /** Every promotion raises the config epoch, while a later failover may return to the same address. */
  readonly epoch: string | undefined;
}

/** Starts planned failovers, and retries those that Sentinel aborts because a step timed out, as on a busy machine. */
export class PlannedFailovers {
  readonly #lastByName = new Map<string, PlannedFailover>();

  /**
   * No request times out before `retryUntil`, when the caller stops retrying. One that times out, as in an event-loop
   * stall, may have been accepted, so a retry would start a second failover.
   */
  async begin(leader: ClusterSentinel, name: string, retryUntil: number): Promise<void> {
    using poller = new PollingClient(Math.max(0, Math.ceil(retryUntil - performance.now())));
    const from = await masterAddress(poller, leader, name);
    const { 'config-epoch': epoch } = await masterRow(poller, leader, name);
    await poller.command(leader, 'SENTINEL', 'FAILOVER', name);
    this.#lastByName.set(name, { leader, from, epoch });
  }

  /** Ends the retries for a master that gets a fault, because a retry would shorten its outage. */
  forget({ address }: Member): void {
    for (const [name, { from }] of this.#lastByName) if (from === address) this.#lastByName.delete(name);
  }

  /** Sends `SENTINEL FAILOVER` again if the leader has aborted its failover from this master. */
  async retryIfAborted(poller: PollingClient, name: string, from: string): Promise<void> {
    const planned = this.#lastByName.get(name);
    if (planned?.from !== from || planned.leader.state !== 'running') return;
    const { flags, 'config-epoch': epoch } = await masterRow(poller, planned.leader, name);
    if (epoch !== planned.epoch || flags?.includes('failover_in_progress')) return;
    await poller.command(planned.leader, 'SENTINEL', 'FAILOVER', name);
  }
}
