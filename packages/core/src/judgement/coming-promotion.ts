import type { Observation, Topology } from './topology.ts';

/**
 * The time within which a command must finish, now that a promotion is coming. A client with slower commands stops
 * sending now; the other clients are held later. A leader begins a failover three ticks before the promotion and
 * chooses the replica one tick before it. Ticks are at least 52 ms apart.
 */
export function finishWithinMs({ hold, settings }: Topology, seen: Observation): number | undefined {
  if (seen.type !== 'notice' || hold || settings.holdTimeoutMs === undefined) return undefined;
  if (seen.notice.kind === 'begun') return 40;
  // The hold begins about 10 ms before the promotion.
  return seen.notice.kind === 'failover' && seen.notice.stage === 'selected' ? 10 : undefined;
}

/** Whether a sentinel reports a failover whose promotion is still to come. */
export function foretellsPromotion(seen: Observation): boolean {
  if (seen.type === 'report') return seen.report.leading && seen.report.failover?.stage !== 'promoted';
  if (seen.type !== 'notice') return false;
  return (
    seen.notice.kind === 'begun' || (seen.notice.kind === 'failover' && seen.notice.stage !== 'promoted')
  );
}
