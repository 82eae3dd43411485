import type { Topology } from './topology.ts';

/** During a hold that can time out, the rules run at least this often. */
const heartbeatMs = 100;

/** A longer gap between two runs means that the process was stalled. */
const maxGapMs = 2 * heartbeatMs;

/**
 * Extends the timeouts of a hold by the time in which the process did not run. Otherwise a hold could expire during a stall,
 * before the resolver has seen the promotion, and traffic would return to a replaced master.
 */
export function discountStall(t: Topology, now: number): Topology {
  const gapMs = now - t.decidedAt;
  if (!canTimeOut(t) || gapMs <= maxGapMs) return { ...t, decidedAt: now };
  const holdCauses = t.holdCauses.map((cause) =>
    cause.until > t.decidedAt ? { ...cause, since: cause.since + gapMs, until: cause.until + gapMs } : cause,
  );
  return { ...t, holdCauses, decidedAt: now };
}

export function nextHeartbeatAt(t: Topology): number {
  return canTimeOut(t) ? t.decidedAt + heartbeatMs : Infinity;
}

function canTimeOut({ hold }: Topology): boolean {
  return hold !== undefined && hold.until !== Infinity;
}
