import { hasSubscribers } from 'node:diagnostics_channel';
import { addressKey } from '../address.ts';
import { microtask } from '../clock.ts';
import { shared } from '../cross-copy.ts';
import { warn } from '../process-warning.ts';
import { eventsCommand } from '../topology/replies/queries.ts';
import type { RestrictedEvent } from '../topology/reporting/events.ts';
import type { TopologySnapshot } from '../topology/reporting/snapshot.ts';

/** An entry for each sentinel of each deployment that was reported, because resolvers can know different ones. */
const reported = shared('denied-events', () => new Set<string>());

const neededCommands = new Set([eventsCommand, 'SENTINEL MASTER', 'SENTINEL REPLICAS']);

/**
 * Without these commands, a planned failover can lose writes. This emits one process warning per deployment, unless
 * a listener has received the `restricted` event.
 */
export function warnIfDenied(event: RestrictedEvent, topology: TopologySnapshot, hasListener: boolean): void {
  if (!neededCommands.has(event.command) || event.right === undefined) return;
  if (hasListener || hasSubscribers('switchmaster:restricted')) markReported(topology);
  // Another resolver that receives the same event may have a listener.
  else microtask(() => warnOnce(event, topology));
}

function warnOnce({ name, message }: RestrictedEvent, topology: TopologySnapshot): void {
  if (keysOf(topology).some((key) => reported.has(key))) return;
  markReported(topology);
  warn('SWITCHMASTER_EVENTS_DENIED', `A planned failover of '${name}' can lose writes. ${message}`);
}

function markReported(topology: TopologySnapshot): void {
  for (const key of keysOf(topology)) reported.add(key);
}

function keysOf({ name, sentinels }: TopologySnapshot): string[] {
  return sentinels.map((sentinel) => `${name} ${addressKey(sentinel)}`);
}
