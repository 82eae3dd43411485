import type { Topology } from './topology.ts';

/** While a hold or discovery can time out, the rules run at least this often. */
const heartbeatMs = 100;

/** A longer gap between two runs means that the process was stalled. */
const maxGapMs = 2 * heartbeatMs;

/**
 * Extends the timeouts of a hold by the time in which the process did not run. Otherwise a hold could expire during a stall,
 * before the resolver has seen the promotion, and traffic would return to a replaced master. The same goes for
 * discovery, since applications often stall while they start.
 */
export function discountStall(t: Topology, now: number): Topology {
  const gapMs = now - t.decidedAt;
  if (!canTimeOut(t) || gapMs <= maxGapMs) return { ...t, decidedAt: now };
  const holdCauses = t.holdCauses.map((cause) =>
    cause.until > t.decidedAt ? { ...cause, since: cause.since + gapMs, until: cause.until + gapMs } : cause,
  );
  const firstReportAt = isDiscovering(t) ? (t.firstReportAt ?? 0) + gapMs : t.firstReportAt;
  return { ...t, holdCauses, firstReportAt, decidedAt: now };
}

export function nextHeartbeatAt(t: Topology): number {
  return canTimeOut(t) ? t.decidedAt + heartbeatMs : Infinity;
}

function canTimeOut(t: Topology): boolean {
  return (t.hold !== undefined && t.hold.until !== Infinity) || isDiscovering(t);
}

function isDiscovering({ master, firstReportAt, decidedAt, settings }: Topology): boolean {
  return !master && firstReportAt !== undefined && decidedAt < firstReportAt + settings.discoveryTimeoutMs;
}
