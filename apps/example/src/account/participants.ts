import type { Incident, LaneState, Participant, Verdict } from '../page/messages.ts';

/** The lanes that are running at the start of an incident. */
export function participantsOf(lanes: readonly LaneState[]): Participant[] {
  return lanes
    .filter(({ runningSince }) => runningSince !== null)
    .map(({ name, ratePerSecond }) => ({ name, rates: [ratePerSecond] }));
}

/**
 * A lane takes part from the start of the incident until there is a result and the lane has recovered. If it is
 * switched off in that time, it is left out. After that time, nothing changes its numbers or its rates.
 */
export function updateParticipants(
  verdict: Extract<Verdict, { incident: Incident }>,
  lanes: readonly LaneState[],
): Participant[] {
  return verdict.incident.lanes.flatMap((participant) => {
    if (verdict.state === 'final' && participant.totals) return participant;
    const lane = lanes.find(({ name }) => name === participant.name);
    if (!lane || !hasRunSince(lane, verdict.incident.begunAt)) return [];
    const updated = { name: lane.name, rates: [...new Set(participant.rates).add(lane.ratePerSecond)] };
    const isOver = verdict.state === 'final' && hasRecovered(lane, verdict.settledAt);
    return isOver ? { ...updated, totals: lane.sinceFault } : updated;
  });
}

function hasRunSince({ runningSince }: LaneState, at: number): boolean {
  return runningSince !== null && runningSince <= at;
}

/** An acknowledgement alone is no proof, because a former master also acknowledges writes. */
function hasRecovered({ lastVerifiedAt, sinceFault }: LaneState, settledAt: number): boolean {
  return lastVerifiedAt !== null && lastVerifiedAt > settledAt && sinceFault.hung === 0;
}
