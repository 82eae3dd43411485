import type { Incident, LaneState, Participant, Verdict } from '../page/messages.ts';

/** The lanes that are running at the start of an incident. */
export function participantsOf(lanes: readonly LaneState[]): Participant[] {
  return lanes
    .filter(({ runningSince }) => runningSince !== null)
    .map(({ name, ratePerSecond }) => ({ name, rates: [ratePerSecond], state: 'counting' }));
}

/**
 * A lane takes part from the start of the incident until there is a result and the lane has recovered. If it is
 * switched off without a result, it is left out. If it is switched off later, it keeps its numbers, unless it runs again and loses writes.
 */
export function updateParticipants(
  verdict: Extract<Verdict, { incident: Incident }>,
  lanes: readonly LaneState[],
): Participant[] {
  return verdict.incident.lanes.flatMap((participant): Participant | [] => {
    if (verdict.state === 'final' && participant.state === 'recovered') return participant;
    const lane = lanes.find(({ name }) => name === participant.name);
    if (!lane || !hasRunSince(lane, verdict.incident.begunAt))
      return participant.totals && !hasLostSinceStart(lane) ? { ...participant, state: 'stopped' } : [];
    const updated = { name: lane.name, rates: [...new Set(participant.rates).add(lane.ratePerSecond)] };
    if (verdict.state !== 'final') return { ...updated, state: 'counting' };
    const state = hasRecovered(lane, verdict.settledAt) ? 'recovered' : 'counting';
    return { ...updated, state, totals: lane.sinceFault };
  });
}

function hasRunSince({ runningSince }: LaneState, at: number): boolean {
  return runningSince !== null && runningSince <= at;
}

/** An acknowledgement alone is no proof, because a former master also acknowledges writes. */
function hasRecovered({ lastVerifiedAt, sinceFault }: LaneState, settledAt: number): boolean {
  return lastVerifiedAt !== null && lastVerifiedAt > settledAt && sinceFault.hung === 0;
}

function hasLostSinceStart(lane: LaneState | undefined): boolean {
  return (lane?.sinceFault.lostAt?.last ?? -Infinity) >= (lane?.runningSince ?? Infinity);
}
