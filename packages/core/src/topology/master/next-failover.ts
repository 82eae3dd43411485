import { sameAddress, type NodeAddress } from '../../address.ts';
import type { Notice } from '../replies/sentinel-messages.ts';
import { reportingSentinels } from '../state/consensus.ts';
import { areHoldsEnabled, isMaster } from '../state/selectors.ts';
import type { Observation, Topology } from '../state/topology.ts';
import { recordNotice, recordReportedFailover } from './failover-progress.ts';

/*
 * After a stall, the process can read the events of several failovers in any order, and only a report has the config
 * epoch that orders them. So a move waits for the report of each sentinel whose last event is not about the new master.
 * A failover that is already replacing the new master is then recorded again.
 */

export function recordLastEvent(
  topology: Topology,
  { sentinel, notice, lateMs = 0 }: Observation & { readonly type: 'notice' },
  now: number,
): Topology {
  const view = topology.sentinels.get(sentinel);
  if (view === undefined || notice.kind === 'changed' || notice.kind === 'down') return topology;
  const lastEvent = notice.kind === 'aborted' ? undefined : { notice, readAt: now, lateMs };
  return { ...topology, sentinels: new Map(topology.sentinels).set(sentinel, { ...view, lastEvent }) };
}

/** The sentinels that must report before traffic moves to the node `to`. The wait ends if the query fails. */
export function awaitedSentinels(topology: Topology, to: NodeAddress): string[] {
  // With holds disabled, waiting would send writes to the old master.
  if (!areHoldsEnabled(topology)) return [];
  const { failover, abandoned } = topology;
  // The last move has accounted for the events before it, unless it was a demotion or an undo: those need no newer report.
  const movedAt = abandoned ? undefined : topology.movedAt;
  // No failover of a node begins before its selection.
  const selectedAt = failover && sameAddress(failover.candidate, to) ? failover.selectedAt : undefined;
  const knownThrough = Math.max(movedAt ?? -Infinity, selectedAt ?? -Infinity);
  return [...topology.sentinels].flatMap(([key, { lastEvent, report, error }]) => {
    if (lastEvent === undefined || error || isAbout(lastEvent.notice, to)) return [];
    return Math.max(knownThrough, report?.askedAt ?? -Infinity) >= lastEvent.readAt ? [] : [key];
  });
}

function isAbout(notice: Notice, node: NodeAddress): boolean {
  if (notice.kind === 'failover') return sameAddress(notice.candidate, node);
  return notice.kind === 'switched' && sameAddress(notice.to, node);
}

/** To be called when the recorded failover has ended. Records any other failover that replaces the master. */
export function resumeNextFailover(ended: Topology, now: number): Topology {
  return reportingSentinels(ended.sentinels).reduce((topology, [key, report]) => {
    const isCurrent =
      report.configEpoch > ended.configEpoch || (report.master && isMaster(ended, report.master));
    if (!report.leading || !isCurrent) return topology;
    if (report.failover) return recordReportedFailover(topology, key, report, now);
    const event = ended.sentinels.get(key)?.lastEvent;
    return event
      ? recordNotice(topology, key, event.notice, now, now - event.readAt + event.lateMs)
      : topology;
  }, ended);
}
