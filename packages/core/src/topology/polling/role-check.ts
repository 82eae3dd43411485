import { addressKey } from '../../address.ts';
import type { Topology } from '../state/topology.ts';
import { nextPollDelay } from './poll-interval.ts';

/** The latest time at which the master's role is polled again. `-Infinity` if the last poll has failed. */
export function roleCheckDueAt({ master, roles }: Topology, idleMs: number): number {
  const last = master && roles.get(addressKey(master));
  if (!last) return Infinity;
  if (last.kind === 'unreachable') return -Infinity;
  return last.readAt + nextPollDelay({ rate: 'idle', count: 0, failures: 0, idleMs }, 1);
}
