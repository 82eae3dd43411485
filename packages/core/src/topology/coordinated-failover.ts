import { activeFailover } from './selectors.ts';
import type { Topology } from './topology.ts';

/** The leader's `CLIENT KILL` follows its `+promoted-slave` event within about 25 ms. */
const clientKillMs = 100;

/**
 * The earliest time for a move; `-Infinity` if there is nothing to wait for. In Valkey's coordinated failover, the leader
 * disconnects all clients of the new master after it has seen the promotion. Clients that moved earlier would lose the
 * replies to commands that have already run.
 */
export function earliestMoveAt(t: Topology): number {
  const failover = activeFailover(t);
  const { holdTimeoutMs } = t.settings;
  if (failover === undefined || holdTimeoutMs === undefined) return -Infinity;
  if (!t.sentinels.get(failover.leader)?.report?.isCoordinated) return -Infinity;
  return Math.min((failover.confirmedAt ?? Infinity) + clientKillMs, failover.since + holdTimeoutMs);
}
