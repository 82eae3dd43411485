import { sameAddress, type NodeAddress } from '../../address.ts';
import { reportingSentinels } from '../state/consensus.ts';
import { areHoldsEnabled } from '../state/selectors.ts';
import type { Change, Topology } from '../state/topology.ts';

/*
 * A sentinel that is cut off counts as connected until its `PING` times out. So the lack of an event does not show that a
 * promotion was never announced. Only a report that was requested after the announcement was due shows that.
 */

/** Whether a sentinel has named the old master since `dueAt`. If none has, queries those that named it earlier. */
export function confirmNoAnnouncement(
  topology: Topology,
  oldMaster: NodeAddress,
  dueAt: number,
  emit: (change: Change) => void,
): boolean {
  // With holds disabled, waiting would send writes to a node that no sentinel has announced.
  if (!areHoldsEnabled(topology)) return true;
  const reports = reportingSentinels(topology.sentinels).filter(
    ([, { master }]) => master && sameAddress(master, oldMaster),
  );
  if (reports.some(([, { askedAt }]) => askedAt >= dueAt)) return true;
  // A failed query runs the rules again, so it is repeated only by the periodic refresh.
  for (const [sentinel] of reports)
    if (!topology.sentinels.get(sentinel)?.error) emit({ type: 'ask', sentinel });
  return false;
}
