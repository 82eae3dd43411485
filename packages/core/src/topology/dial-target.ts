import type { NodeAddress } from '../address.ts';
import type { SwitchmasterError } from '../errors.ts';
import { isPending, reportedMasters } from './consensus.ts';
import { diagnose } from './diagnosis.ts';
import { mayDiscover } from './discovery.ts';
import { replacedId } from './holding.ts';
import { announced } from './selectors.ts';
import type { Topology } from './topology.ts';

/**
 * The node that a client without switchmaster would connect to: the last reported master, even if it is unreachable.
 * `undefined` before any master is reported, and during a hold. The exception is the hold for a replaced master,
 * during which connection attempts should fail with the new master's error.
 */
export function dialTarget(t: Topology, now: number): NodeAddress | undefined {
  if (t.hold) return t.hold.id === replacedId ? announced(t, now)?.address : undefined;
  if (t.master === undefined && !mayDiscover(t, now)) return standaloneNode(t);
  // Reports from before the move may still name the old master.
  if (t.verified && t.master) return t.master;
  return announced(t, now)?.address ?? t.master ?? standaloneNode(t);
}

/** Without Sentinel, falls back to the first address in the `nodes` option. */
function standaloneNode({ settings, sentinels }: Topology): NodeAddress | undefined {
  const [view] = sentinels.values();
  return settings.standalone && view?.error ? view.address : undefined;
}

/** Why no sentinel reports a master. `undefined` if one does, or if replies are still pending. */
export function noMasterError(name: string, t: Topology): SwitchmasterError | undefined {
  const isReported = t.settings.standalone === true || reportedMasters(t.sentinels).length > 0;
  const isPendingReply = t.hold !== undefined || [...t.sentinels.values()].some(isPending);
  return isReported || isPendingReply ? undefined : diagnose(name, t);
}
