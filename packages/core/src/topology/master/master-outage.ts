import { currentPhases, isMaster } from '../selectors.ts';
import type { Topology } from '../topology.ts';

/*
 * `phases.downAt` tells a crash from a planned failover. It is set at the first sign of an outage. While the master stays
 * the same, it is cleared only when both this process and the sentinels reach the master again.
 */

/** Records that the master is down. `sentinel` is the one that has published `+sdown` or `+odown`, if any. */
export function beginOutage(topology: Topology, now: number, sentinel?: string): Topology {
  const phases = { downAt: now, ...currentPhases(topology) };
  const view = sentinel === undefined ? undefined : topology.sentinels.get(sentinel);
  if (sentinel === undefined || view?.report === undefined) return { ...topology, phases };
  const report = { ...view.report, isMasterDown: true };
  return { ...topology, phases, sentinels: new Map(topology.sentinels).set(sentinel, { ...view, report }) };
}

/**
 * To be called when the master has confirmed its role. If the sentinels reach it too, forgets the outage, so that a
 * later planned failover is not taken for a crash.
 */
export function endOutage(topology: Topology): Topology {
  const { downAt, ...phases } = currentPhases(topology);
  if (downAt === undefined || topology.failover || topology.failoverStart) return topology;
  const reports = [...topology.sentinels.values()].flatMap(({ report }) =>
    report?.master && isMaster(topology, report.master) ? [report] : [],
  );
  const isUp = reports.length > 0 && reports.every((one) => one.isMasterDown === false && !one.leading);
  return isUp ? { ...topology, phases } : topology;
}
