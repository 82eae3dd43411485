import type { Gate } from '../redis/gate.ts';
import { isPaused, serviceOf, type Availability } from './state.ts';

/** How long writes wait after the hold of a planned failover: its pause of 5 s, and the resolver's wait for a replica. */
const maxWriteWaitMs = 20_000;

/** What may be sent in a state, and whose timeout runs. */
export function gateOf({ state, suspension, plannedAt }: Availability): Gate {
  const gate = { sends: isPaused(state) ? 'urgent' : 'all', timeoutsFrom: suspension?.until ?? 0 } as const;
  const service = serviceOf(state);
  switch (service.name) {
    case 'serving':
      return { ...gate, defers: undefined, deferredTimeoutsFrom: 0 };
    case 'preparing':
      return { ...gate, defers: 'writes', deferredTimeoutsFrom: 0 };
    case 'few-replicas':
      return { ...gate, defers: 'writes', deferredTimeoutsFrom: plannedAt + maxWriteWaitMs };
    case 'sets-first':
      return { ...gate, defers: 'invalidations', deferredTimeoutsFrom: service.until ?? 0 };
  }
}
