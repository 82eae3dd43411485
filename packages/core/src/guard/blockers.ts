import { sameAddress, type NodeAddress } from '../address.ts';
import { deferToSentinels, wait, type Decision } from './types.ts';
import { isFresh } from './preconditions.ts';
import type { Outage } from './outage.ts';
import { decodePause } from './pause.ts';

/**
 * The lowest safe `down-after-milliseconds`. After a failover, a sentinel can take a second to connect to the new
 * master. With a lower value, it marks the new master as down before it has connected. See `sentinelReconnectInstance`
 * and `sentinelCheckSubjectivelyDown` in https://github.com/redis/redis/blob/7.0/src/sentinel.c.
 */
export const minDownAfterMs = 1000;

/** How long to wait for `DownAfterOverride` to raise a value below the minimum. */
const raiseTimeoutMs = 500;

/** Finds a configuration in which the guard must not start a failover, even if the master is down. */
export function findBlocker(outage: Outage, now: number): Decision | undefined {
  const replies = [...outage.sentinels.values()]
    .map(({ reply }) => reply)
    .filter((reply) => isFresh(reply, now));
  if (replies.some(({ downAfterMs }) => decodePause(downAfterMs))) return deferToSentinels('paused');
  if (replies.some(({ downAfterMs }) => downAfterMs < minDownAfterMs)) {
    const raiseDeadline = outage.since + raiseTimeoutMs;
    return now < raiseDeadline ? wait('down-after', raiseDeadline) : deferToSentinels('down-after');
  }
  const nodes = [outage.master, ...replies.flatMap(({ replicas }) => replicas.map(({ address }) => address))];
  const isMonitoredNode = (other: NodeAddress): boolean => nodes.some((node) => sameAddress(node, other));
  return replies.some(({ others }) => others.some(isMonitoredNode))
    ? deferToSentinels('other-name')
    : undefined;
}
