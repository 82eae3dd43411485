import { sameAddress, type NodeAddress } from '../address.ts';
import { leave, wait, type Decision } from './types.ts';
import { isFresh } from './preconditions.ts';
import type { Outage } from './outage.ts';
import { decodePause } from './pause.ts';

/**
 * A sentinel dials a new master only when a second has passed since it dialled the old one. With a shorter
 * `down-after-milliseconds` the new master looks dead until then: https://github.com/redis/redis/blob/7.0/src/sentinel.c,
 * `sentinelReconnectInstance` and `sentinelCheckSubjectivelyDown`.
 */
export const minDownAfterMs = 1000;

/** How long to wait for `Patience` to raise a shorter `down-after-milliseconds`. */
const raiseTimeoutMs = 500;

/** Why a failover that the guard orders would do harm here, whatever has become of the master. */
export function findBlocker(outage: Outage, now: number): Decision | undefined {
  const answers = [...outage.sentinels.values()]
    .map(({ answer }) => answer)
    .filter((answer) => isFresh(answer, now));
  if (answers.some(({ downAfterMs }) => decodePause(downAfterMs))) return leave('paused');
  if (answers.some(({ downAfterMs }) => downAfterMs < minDownAfterMs)) {
    const raiseDeadline = outage.since + raiseTimeoutMs;
    return now < raiseDeadline ? wait('down-after', raiseDeadline) : leave('down-after');
  }
  const nodes = [outage.master, ...answers.flatMap(({ replicas }) => replicas.map(({ address }) => address))];
  const isOurs = (other: NodeAddress): boolean => nodes.some((node) => sameAddress(node, other));
  return answers.some(({ others }) => others.some(isOurs)) ? leave('other-name') : undefined;
}
