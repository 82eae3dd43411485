import { toList, toText } from '../wire/resp.ts';
import type { ClusterSentinel } from './member.ts';
import { PollingClient } from './polling-client.ts';
import { masterAddress } from './sentinel-view.ts';

/**
 * Sentinels call a failover off if a step of it takes too long, as on a busy machine. A caller that waits for the end
 * orders it again.
 */
export class PlannedFailovers {
  /** The sentinel that was asked last, by the name of the master. */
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

  /** Asks again if the leader has given up a failover from this master. */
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
