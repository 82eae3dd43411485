import type { Topology } from '../state/topology.ts';

/**
 * While a hold, the start of a failover or discovery can time out, the rules run at least this often. A gap of twice that
 * means that the process was stalled. The timeout of discovery is short, and barely covers the handshake with a distant
 * sentinel.
 */
function heartbeatMs({ master }: Topology): number {
  return master ? 100 : 10;
}

/**
 * Extends the timeouts of a hold by the time in which the process did not run. Otherwise a hold could expire during a stall,
 * before the resolver has seen the promotion, and traffic would return to a replaced master. The same goes for the
 * confirmation of writes, which begins at the first event, and for discovery, since applications often stall while they start.
 */
export function discountStall(topology: Topology, now: number): Topology {
  const gapMs = now - topology.decidedAt;
  const stallMs = gapMs - 2 * heartbeatMs(topology);
  if (!canTimeOut(topology) || stallMs <= 0) return { ...topology, decidedAt: now };
  const holdCauses = topology.holdCauses.map((cause) =>
    cause.until > topology.decidedAt
      ? { ...cause, since: cause.since + gapMs, until: cause.until + gapMs }
      : cause,
  );
  // Part of each gap counts, so that discovery and the confirmation also end in a process that is always busy.
  const firstReportAt = isDiscovering(topology)
    ? (topology.firstReportAt ?? 0) + stallMs
    : topology.firstReportAt;
  const hold = topology.hold && { ...topology.hold, reportAt: topology.hold.reportAt + gapMs };
  const failoverStart = topology.failoverStart && {
    ...topology.failoverStart,
    readAt: topology.failoverStart.readAt + (hold ? gapMs : stallMs),
  };
  return { ...topology, hold, holdCauses, failoverStart, firstReportAt, decidedAt: now };
}

export function nextHeartbeatAt(topology: Topology): number {
  return canTimeOut(topology) ? topology.decidedAt + heartbeatMs(topology) : Infinity;
}

function canTimeOut(topology: Topology): boolean {
  const { hold, failoverStart } = topology;
  if (failoverStart) return true;
  return (hold !== undefined && Math.min(hold.until, hold.reportAt) !== Infinity) || isDiscovering(topology);
}

function isDiscovering({ master, firstReportAt, decidedAt, settings }: Topology): boolean {
  return !master && firstReportAt !== undefined && decidedAt < firstReportAt + settings.discoveryTimeoutMs;
}
