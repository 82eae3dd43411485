import { toList, toText } from '../wire/resp.ts';
import type { ClusterSentinel } from './member.ts';
import { PollingClient } from './polling-client.ts';
import { masterAddress } from './sentinel-view.ts';

/** Starts planned failovers, and retries those that Sentinel aborts because a step timed out, as on a busy machine. */
export class PlannedFailovers {
  /** The last leader for each master name. */
  readonly #leaders = new Map<
    string,
    { readonly leader: ClusterSentinel; readonly from: string | undefined }
  >();

  async begin(leader: ClusterSentinel, name: string): Promise<void> {
    using poller = new PollingClient();
    const from = await masterAddress(poller, leader, name);
    await poller.command(leader, 'SENTINEL', 'FAILOVER', name);
    this.#leaders.set(name, { leader, from });
  }

  /** Sends `SENTINEL FAILOVER` again if the leader has aborted its failover from this master. */
  async retryIfAborted(poller: PollingClient, name: string, from: string): Promise<void> {
    const planned = this.#leaders.get(name);
    if (planned?.from !== from || planned.leader.state !== 'running') return;
    const { leader } = planned;
    const row = toList(await poller.command(leader, 'SENTINEL', 'MASTER', name)).map(toText);
    if (row[row.indexOf('flags') + 1]?.includes('failover_in_progress')) return;
    if ((await masterAddress(poller, leader, name)) !== from) return;
    await poller.command(leader, 'SENTINEL', 'FAILOVER', name);
  }
}
