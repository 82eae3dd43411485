import type { SwitchEvent } from './events.ts';
import type { FailoverPhases } from './topology.ts';

/** After an event-loop stall, the hold and the promotion are seen together, although commands were sent in between. */
const minHoldMs = 5;

/** Whether the new master has every write of this process, even from a client that does not check its replies. */
export function isLossless({ downAt, heldAt = Infinity, promotedAt = -Infinity }: FailoverPhases): boolean {
  return downAt === undefined && promotedAt - heldAt >= minHoldMs;
}

/**
 * Whether the new master has every write whose reply passed the reply check. A late hold does not matter for those, as
 * long as the old master was up and the selection of the replica was seen.
 */
export function keepsCheckedWrites(event: Pick<SwitchEvent, 'phases' | 'lossless'>): boolean {
  const { downAt, heldAt, selectedAt } = event.phases;
  return downAt === undefined && heldAt !== undefined && selectedAt !== undefined;
}
