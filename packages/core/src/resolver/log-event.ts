import { formatAddress } from '../address.ts';
import { debug } from '../debug.ts';
import type { toEvent } from '../topology/reporting/events.ts';

/** Prints a hold, move, release or loss to the debug log. */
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
}
