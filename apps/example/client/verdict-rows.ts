import type { Totals } from '../src/page/messages.ts';
import { formatCount } from './format.ts';
import type { ResultLane } from './result-lanes.ts';

/** A row of the result card. */
export interface Row {
  readonly label: string;
  readonly totals: Totals;
}

/** Each baseline below the switchmaster lane of its library, and then the other lanes. */
export function rowsOf(lanes: readonly ResultLane[]): Row[] {
  const ours = lanes.filter((lane) => lane.ours);
  const baselines = lanes.filter((lane) => !lane.ours);
  const unpaired = ours.filter(({ name }) => !baselines.some(({ baselineFor }) => baselineFor === name));
  const rows = [
    ...baselines.flatMap((baseline) => compare(baseline, ours)),
    ...unpaired.filter(hasProblem).map((lane) => rowOf(lane)),
  ];
  // The lanes without a problem share the row of the one with the longest downtime.
  const [slowest] = unpaired
    .filter((lane) => !hasProblem(lane))
    .toSorted((a, b) => b.totals.longestGapMs - a.totals.longestGapMs);
  const label = `${rows.length > 0 ? 'other ' : ''}switchmaster lanes, at most`;
  return slowest ? [...rows, { label, totals: slowest.totals }] : rows;
}

/** The same library with and without switchmaster. The rates are shown unless there was only one. */
function compare(baseline: ResultLane, ours: readonly ResultLane[]): Row[] {
  const pair = [...ours.filter(({ name }) => name === baseline.baselineFor), baseline];
  const isSameRate = new Set(pair.flatMap(({ rates }) => rates)).size === 1;
  return pair.map((lane) => rowOf(lane, isSameRate ? '' : ` at ${formatRates(lane.rates)}`));
}

/** `100/s`, or `5 to 100/s`. */
function formatRates(rates: readonly number[]): string {
  const bounds = new Set([Math.min(...rates), Math.max(...rates)]);
  return `${[...bounds].map(formatCount).join(' to ')}/s`;
}

function hasProblem({ totals: { lost, failed, hung } }: ResultLane): boolean {
  return lost + failed + hung > 0;
}

function rowOf(lane: ResultLane, rate = ''): Row {
  return {
    label: `${lane.title}${rate}${lane.isStopped ? ', until switched off' : ''}`,
    totals: lane.totals,
  };
}
