import { currentPhases, isMaster } from './selectors.ts';
import type { Topology } from './topology.ts';

/*
 * `phases.downAt` tells a crash from a planned failover. It is set at the first sign of an outage. While the master stays
 * the same, it is cleared only when both this process and the sentinels reach the master again.
 */

/** Records that the master is down. `sentinel` is the one that has published `+sdown` or `+odown`, if any. */
export function beginOutage(t: Topology, now: number, sentinel?: string): Topology {
  const phases = { downAt: now, ...currentPhases(t) };
  const view = sentinel === undefined ? undefined : t.sentinels.get(sentinel);
  if (sentinel === undefined || view?.report === undefined) return { ...t, phases };
  const report = { ...view.report, isMasterDown: true };
  return { ...t, phases, sentinels: new Map(t.sentinels).set(sentinel, { ...view, report }) };
}

/**
 * To be called when the master has confirmed its role. If the sentinels reach it too, forgets the outage, so that a
 * later planned failover is not taken for a crash.
 */
export function endOutage(t: Topology): Topology {
  const { downAt, ...phases } = currentPhases(t);
  if (downAt === undefined || t.failover || t.failoverStart) return t;
  const reports = [...t.sentinels.values()].flatMap(({ report }) =>
    report?.master && isMaster(t, report.master) ? [report] : [],
  );
  const isUp = reports.length > 0 && reports.every((one) => one.isMasterDown === false && !one.leading);
  return isUp ? { ...t, phases } : t;
}
