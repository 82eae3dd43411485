import type { NodeAddress } from '../address.ts';
import type { SwitchmasterError } from '../errors.ts';
import { isPending, reportedMasters } from './consensus.ts';
import { diagnose } from './diagnosis.ts';
import { replacedId } from './holding.ts';
import { announced } from './selectors.ts';
import type { Topology } from './topology.ts';

/**
 * The node that a plain client would dial now: the master that the sentinels name or last named, even if it does not
 * answer. `undefined` before any master is named, and while traffic is held.
 */
export function dialTarget(t: Topology, now: number): NodeAddress | undefined {
  if (t.hold) return t.hold.id === replacedId ? announced(t, now)?.address : undefined;
  // Sentinels that were not asked since the move may still name the old master.
  if (t.verified && t.master) return t.master;
  return announced(t, now)?.address ?? t.master ?? standaloneNode(t);
}

/** Without Sentinel, the option `nodes` names the node. */
function standaloneNode({ settings, sentinels }: Topology): NodeAddress | undefined {
  const [view] = sentinels.values();
  return settings.standalone && view?.error ? view.address : undefined;
}

/** Why no sentinel names a node. `undefined` if one does, or may do so in a moment. */
export function noMasterError(name: string, t: Topology): SwitchmasterError | undefined {
  const isNamed = t.settings.standalone === true || reportedMasters(t.sentinels).length > 0;
  const isAwaited = t.hold !== undefined || [...t.sentinels.values()].some(isPending);
  return isNamed || isAwaited ? undefined : diagnose(name, t);
}
