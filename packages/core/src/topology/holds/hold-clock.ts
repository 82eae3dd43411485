import type { Topology } from '../state/topology.ts';

/** While a hold or discovery can time out, the rules run at least this often. */
const heartbeatMs = 100;

/** A longer gap between two runs means that the process was stalled. */
const maxGapMs = 2 * heartbeatMs;

/**
 * Extends the timeouts of a hold by the time in which the process did not run. Otherwise a hold could expire during a stall,
 * before the resolver has seen the promotion, and traffic would return to a replaced master. The same goes for
 * discovery, since applications often stall while they start.
 */
export function discountStall(topology: Topology, now: number): Topology {
  const gapMs = now - topology.decidedAt;
  if (!canTimeOut(topology) || gapMs <= maxGapMs) return { ...topology, decidedAt: now };
  const holdCauses = topology.holdCauses.map((cause) =>
    cause.until > topology.decidedAt
      ? { ...cause, since: cause.since + gapMs, until: cause.until + gapMs }
      : cause,
  );
  const firstReportAt = isDiscovering(topology)
    ? (topology.firstReportAt ?? 0) + gapMs
    : topology.firstReportAt;
  const hold = topology.hold && { ...topology.hold, reportAt: topology.hold.reportAt + gapMs };
  return { ...topology, hold, holdCauses, firstReportAt, decidedAt: now };
}

export function nextHeartbeatAt(topology: Topology): number {
  return canTimeOut(topology) ? topology.decidedAt + heartbeatMs : Infinity;
}

function canTimeOut(topology: Topology): boolean {
  const { hold } = topology;
  return (hold !== undefined && Math.min(hold.until, hold.reportAt) !== Infinity) || isDiscovering(topology);
}

function isDiscovering({ master, firstReportAt, decidedAt, settings }: Topology): boolean {
  return !master && firstReportAt !== undefined && decidedAt < firstReportAt + settings.discoveryTimeoutMs;
}
