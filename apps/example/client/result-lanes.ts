import type { Incident, LaneState, Totals } from '../src/page/messages.ts';

/** A lane with the rates and numbers that it had in an incident. */
export interface ResultLane extends Pick<LaneState, 'name' | 'title' | 'ours' | 'baselineFor' | 'kind'> {
  readonly rates: readonly number[];
  readonly totals: Totals;
}

/** Splits the lanes into those that the result compares and those that it leaves out. */
export function resultLanes(
  incident: Incident,
  lanes: readonly LaneState[],
): { compared: ResultLane[]; leftOut: ResultLane[] } {
  const compared: ResultLane[] = [];
  const leftOut: ResultLane[] = [];
  for (const lane of lanes) {
    const participant = incident.lanes.find(({ name }) => name === lane.name);
    const { rates = [], totals = lane.sinceFault } = participant ?? {};
    (participant ? compared : leftOut).push({ ...lane, rates, totals });
  }
  return { compared, leftOut };
}

export function nameOf({ ours, name, title }: ResultLane): string {
  return ours ? `${name} with switchmaster` : title;
}
