import { formatAddress } from '../address.ts';
import { debug } from '../debug.ts';
import { diagnose, diagnoseRejectedWrites } from '../topology/reporting/diagnosis.ts';
import type { toEvent } from '../topology/reporting/events.ts';
import { isPending } from '../topology/state/consensus.ts';
import type { Topology } from '../topology/state/topology.ts';

/** Prints a hold, move, release, loss or denied command to the debug log. */
export function logEvent({ type, event }: ReturnType<typeof toEvent>): void {
  if (!debug) return;
  if (type === 'hold' || type === 'release')
    debug(`${type} ${event.name} on ${formatAddress(event.master)}: ${event.reason}`);
  if (type === 'switch') {
    const from = event.from ? ` from ${formatAddress(event.from)}` : '';
    debug(`move ${event.name}${from} to ${formatAddress(event.to)}: ${event.reason}`);
  }
  if (type === 'loss') {
    const size = event.bytes === undefined ? 'unknown' : `${event.bytes} bytes`;
    debug(`loss ${event.name} on ${formatAddress(event.from)}: ${size}${event.final ? '' : ' so far'}`);
  }
  if (type === 'restricted') debug(`restricted ${event.name}: ${event.message}`);
}

/** Prints why the master is unavailable to the debug log, unless that equals `last`. Returns the next `last`. */
export function logDiagnosis(name: string, topology: Topology, last: string | undefined): string | undefined {
  if (!debug || isRoutineWait(topology)) return last;
  const explain = topology.verified && !topology.hold ? diagnoseRejectedWrites : diagnose;
  const message = explain(name, topology)?.message;
  if (message !== last) debug(message ? `unavailable ${name}: ${message}` : `available ${name}`);
  return message;
}

/** Every startup waits for the first replies, and every failover for its promotion. */
function isRoutineWait({ master, hold, sentinels, roles }: Topology): boolean {
  if (master) return hold?.kind === 'failover';
  const views = [...sentinels.values()];
  return views.some(isPending) || (roles.size === 0 && views.every(({ report }) => report?.master));
}
