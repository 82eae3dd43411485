import type { LaneState, Totals } from '../src/page/messages.ts';
import { formatCount } from './format.ts';

/** A row of the result card. */
export interface Row {
  readonly label: string;
  readonly totals: Totals;
}

/** Each baseline below the switchmaster lane of its library, and then the other lanes. */
export function rowsOf(lanes: readonly LaneState[]): Row[] {
  const ours = lanes.filter((lane) => lane.ours);
  const baselines = lanes.filter((lane) => !lane.ours);
  const unpaired = ours.filter(({ name }) => !baselines.some(({ baselineFor }) => baselineFor === name));
  return [...baselines.flatMap((baseline) => compare(baseline, ours)), ...unpairedRows(unpaired)];
}

export function nameOf({ ours, name, title }: LaneState): string {
  return ours ? `${name} with switchmaster` : title;
}

/** The same library with and without switchmaster. The rates are shown if they differ. */
function compare(baseline: LaneState, ours: readonly LaneState[]): Row[] {
  const lane = ours.find(({ name }) => name === baseline.baselineFor);
  if (!lane) return [rowOf(baseline)];
  const isSameRate = lane.ratePerSecond === baseline.ratePerSecond;
  return [lane, baseline].map((each) =>
    rowOf(each, isSameRate ? '' : ` at ${formatCount(each.ratePerSecond)}/s`),
  );
}

/** One row for each lane that had a problem. The others share the row of the one with the longest downtime. */
function unpairedRows(lanes: readonly LaneState[]): Row[] {
  const hasProblem = ({ sinceFault: { lost, failed, hung } }: LaneState): boolean => lost + failed + hung > 0;
  const healthy = lanes.filter((lane) => !hasProblem(lane));
  const [slowest] = healthy.toSorted((a, b) => b.sinceFault.longestGapMs - a.sinceFault.longestGapMs);
  const rows = lanes.filter(hasProblem).map((lane) => rowOf(lane));
  return slowest
    ? [...rows, { label: 'other switchmaster lanes, at most', totals: slowest.sinceFault }]
    : rows;
}

function rowOf(lane: LaneState, rate = ''): Row {
  return { label: `${nameOf(lane)}${rate}${lane.enabled ? '' : ' (now off)'}`, totals: lane.sinceFault };
}
