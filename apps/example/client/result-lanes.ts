import type { Incident, LaneState, Totals } from '../src/page/messages.ts';

/** A lane with the rates and numbers that it had in an incident. */
export interface ResultLane extends Pick<LaneState, 'name' | 'title' | 'ours' | 'baselineFor' | 'kind'> {
  readonly rates: readonly number[];
  readonly totals: Totals;
  /** It was switched off after a result, and has missed the rest of the incident. */
  readonly isStopped: boolean;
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
    const { rates = [], state } = participant ?? {};
    const totals = totalsIn(incident, lane);
    (participant ? compared : leftOut).push({ ...lane, rates, totals, isStopped: state === 'stopped' });
  }
  return { compared, leftOut };
}

/** A lane's numbers for both the card and the table. A lost write always counts, however late it is found. */
export function totalsIn({ lanes }: Incident, { name, sinceFault }: LaneState): Totals {
  const { failed, hung, longestGapMs } = lanes.find((lane) => lane.name === name)?.totals ?? sinceFault;
  return { ...sinceFault, failed, hung, longestGapMs };
}
