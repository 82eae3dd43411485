import type { Observation, Topology } from './topology.ts';

/**
 * The time within which a command must finish, now that a promotion is coming. A client with slower commands stops
 * sending now; the other clients are held later. A leader begins a failover three ticks before the promotion and
 * chooses the replica one tick before it. Ticks are at least 52 ms apart.
 */
export function finishWithinMs({ hold, settings }: Topology, observation: Observation): number | undefined {
  if (observation.type !== 'notice' || hold || settings.holdTimeoutMs === undefined) return undefined;
  if (observation.notice.kind === 'begun') return 40;
  // The hold begins about 10 ms before the promotion.
  return observation.notice.kind === 'failover' && observation.notice.stage === 'selected' ? 10 : undefined;
}

/** Whether a sentinel reports a failover whose promotion is still to come. */
export function isPromotionPending(observation: Observation): boolean {
  if (observation.type === 'report')
    return observation.report.leading && observation.report.failover?.stage !== 'promoted';
  if (observation.type !== 'notice') return false;
  return (
    observation.notice.kind === 'begun' ||
    (observation.notice.kind === 'failover' && observation.notice.stage !== 'promoted')
  );
}
