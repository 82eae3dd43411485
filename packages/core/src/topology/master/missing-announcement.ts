import { sameAddress, type NodeAddress } from '../../address.ts';
import { reportingSentinels } from '../state/consensus.ts';
import { areHoldsEnabled } from '../state/selectors.ts';
import type { Change, Topology } from '../state/topology.ts';

/*
 * A sentinel that is cut off counts as connected until its `PING` times out. So the lack of an event does not show that a
 * promotion was never announced. Only a report shows that, if it was requested after the announcement was due, and after
 * the leader was lost: until then, the leader may only have been late.
 */

/** Whether a sentinel has named the old master in a report that was requested at `since` or later. */
export function isStillNamed(topology: Topology, oldMaster: NodeAddress, since: number): boolean {
  // With holds disabled, waiting would send writes to a node that no sentinel has announced.
  return (
    !areHoldsEnabled(topology) || reportsOf(topology, oldMaster).some(([, { askedAt }]) => askedAt >= since)
  );
}

/** Queries the sentinels that name the old master. Returns the topology unchanged. */
export function querySupporters(
  topology: Topology,
  oldMaster: NodeAddress,
  emit: (change: Change) => void,
): Topology {
  // A failed query runs the rules again, so it is repeated only by the periodic refresh.
  for (const [sentinel] of reportsOf(topology, oldMaster))
    if (!topology.sentinels.get(sentinel)?.error) emit({ type: 'ask', sentinel });
  return topology;
}

function reportsOf(topology: Topology, node: NodeAddress): ReturnType<typeof reportingSentinels> {
  return reportingSentinels(topology.sentinels).filter(
    ([, { master }]) => master && sameAddress(master, node),
  );
}
