import type { NodeAddress } from '../../address.ts';
import type { SwitchmasterError } from '../../errors.ts';
import { isPending, reportedMasters } from '../state/consensus.ts';
import { diagnose } from './diagnosis.ts';
import { isHeldForHandover } from '../holds/handover.ts';
import { mayDiscover } from '../master/discovery.ts';
import { announced } from '../state/selectors.ts';
import type { Topology } from '../state/topology.ts';

/**
 * The node that a client without switchmaster would connect to: the last reported master, even if it is unreachable.
 * `undefined` before any master is reported, and during a hold. The exception is the hold for a replaced master,
 * during which connection attempts should fail with the new master's error.
 */
export function dialTarget(topology: Topology, now: number): NodeAddress | undefined {
  // Failed attempts would make clients back off, and return long after the hold has ended.
  if (isHeldForHandover(topology)) return undefined;
  if (topology.hold) return topology.hold.kind === 'replaced' ? announced(topology, now)?.address : undefined;
  if (topology.master === undefined && !mayDiscover(topology, now)) return standaloneNode(topology);
  // Reports from before the move may still name the old master.
  if (topology.verified && topology.master) return topology.master;
  return announced(topology, now)?.address ?? topology.master ?? standaloneNode(topology);
}

/** Without Sentinel, falls back to the first address in the `nodes` option. */
function standaloneNode({ settings, sentinels }: Topology): NodeAddress | undefined {
  const [view] = sentinels.values();
  return settings.standalone && view?.error ? view.address : undefined;
}

/** Why no sentinel reports a master. `undefined` if one does, or if replies are still pending. */
export function noMasterError(name: string, topology: Topology): SwitchmasterError | undefined {
  const isReported = topology.settings.standalone === true || reportedMasters(topology.sentinels).length > 0;
  const isPendingReply = topology.hold !== undefined || [...topology.sentinels.values()].some(isPending);
  return isReported || isPendingReply ? undefined : diagnose(name, topology);
}
