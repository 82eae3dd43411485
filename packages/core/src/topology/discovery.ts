import { addressKey } from '../address.ts';
import { isPending, mayDecide, reportingSentinels, voters, type SentinelView } from './consensus.ts';
import { earliestMoveAt } from './coordinated-failover.ts';
import { isReportedDown, replicasOf } from './replicas.ts';
import { isReachable, lacksPubSub } from './selectors.ts';
import type { Replica } from './sentinel-messages.ts';
import type { Topology } from './topology.ts';

/*
 * Only its leader knows of a planned failover, so a majority of the sentinels cannot rule one out. A resolver needs
 * either a report from every sentinel, or the roles of the replicas.
 */

/** Limits the connections, since sentinels can list any number of replicas. */
export const maxPolledReplicas = 8;

/** Most starts are over by then, and need no connection to a replica. */
const pollReplicasAfterMs = 50;

/** Whether enough is known to adopt the first master. */
export function mayDiscover(t: Topology, now: number): boolean {
  if (now < earliestMoveAt(t)) return false;
  if (now >= discoveryDueAt(t)) return true;
  if (t.settings.onMinority === 'hold' && !mayDecide(t.sentinels)) return false;
  if ([...t.sentinels.values()].some((view) => isAwaited(t, view))) return false;
  return watchedReplicas(t, now).every(
    (replica) => t.roles.has(addressKey(replica)) || isReportedDown(t, replica),
  );
}

/** When discovery stops waiting for the remaining servers. */
export function discoveryDueAt({ firstReportAt = Infinity, settings }: Topology): number {
  return firstReportAt + settings.discoveryTimeoutMs;
}

/**
 * The replicas that are polled because a sentinel could promote one without this process receiving its events. A
 * promoted replica closes its connections, so the promotion is noticed at once.
 */
export function watchedReplicas(t: Topology, now: number): Replica[] {
  const isEarly = t.master === undefined && now < (t.firstReportAt ?? Infinity) + pollReplicasAfterMs;
  const isMissing = (view: SentinelView): boolean => !isReachable(view) && !(isEarly && isAwaited(t, view));
  const missesEvents = lacksPubSub(t) || voters(t.sentinels).some(isMissing);
  return missesEvents && !t.settings.standalone ? replicasOf(t).slice(0, maxPolledReplicas) : [];
}

/** Whether a sentinel's first reply is pending, and the other sentinels do not report it as unresponsive. */
function isAwaited(t: Topology, view: SentinelView): boolean {
  if (!isPending(view)) return false;
  const rows = reportingSentinels(t.sentinels)
    .flatMap(([, { peers }]) => peers)
    .filter(({ id, address }) => id === view.id || addressKey(address) === addressKey(view.address));
  return rows.length === 0 || rows.some(({ isUnresponsive }) => !isUnresponsive);
}
