import type { Fault, LaneState, Verdict } from '../src/page/messages.ts';
import { formatCount, formatDuration, shortAddress } from './format.ts';

/** The result of the last fault. The text changes only with the result, so that screen readers can announce it. */
export interface VerdictText {
  readonly tone: 'calm' | 'busy' | 'good' | 'bad';
  readonly headline: string;
  readonly details: readonly string[];
  readonly rows?: readonly Row[];
}

export type Row = readonly [lane: string, lost: number, failed: number, hung: number, downtimeMs: number];

/**
 * @param overload Why the machine is too overloaded for a fair result, if it is.
 * @param master The current master, if one is known.
 */
export function describeVerdict(verdict: Verdict, overload?: string, master?: string | null): VerdictText {
  const text = describeState(verdict, master);
  if (overload === undefined) return text;
  const notice = 'This machine is too overloaded for a fair result.';
  const advice = `${overload} Stop other programs, or lower the rates.`;
  return verdict.state === 'idle'
    ? { tone: 'bad', headline: notice, details: [advice] }
    : { ...text, details: [`${notice} ${advice}`, ...text.details] };
}

function describeState(verdict: Verdict, master?: string | null): VerdictText {
  switch (verdict.state) {
    case 'idle':
      return {
        tone: 'calm',
        headline: 'The cluster is healthy. Choose a fault to inject.',
        details: ['Afterwards, every acknowledged write is verified on the master.'],
      };
    case 'failing-over':
    case 'checking':
      return pendingText(verdict.fault);
    case 'refused': {
      const { title, report } = verdict.fault;
      return { tone: 'bad', headline: `${title}: not possible`, details: [report.reason ?? ''] };
    }
    case 'final':
      return finalText(verdict, master ?? verdict.master);
  }
}

/** The text to show until the cluster has settled, which takes ten seconds or more. */
function pendingText(fault: Fault): VerdictText {
  const progress = progressOf(fault);
  if (progress === undefined) {
    const details = ['Clients are waiting for the new master.'];
    return { tone: 'busy', headline: `${fault.title}: in progress`, details };
  }
  const details = [`${fault.title}: results follow once all nodes replicate from the master.`];
  return { tone: 'busy', headline: `${progress} Verifying writes…`, details };
}

/** `undefined` while the clients have no master. */
function progressOf({ movedMs, targetsMaster, repaired }: Fault): string | undefined {
  if (movedMs !== undefined) return `Clients moved after ${formatDuration(movedMs)}.`;
  if (!targetsMaster) return 'Clients keep writing.';
  return repaired ? 'The master is back.' : undefined;
}

function finalText(
  { fault, master, lanes }: Extract<Verdict, { state: 'final' }>,
  current: string,
): VerdictText {
  const ours = lanes.filter((lane) => lane.ours);
  const baselines = lanes.filter((lane) => !lane.ours);
  const unpaired = ours.filter(({ name }) => !baselines.some(({ baselineFor }) => baselineFor === name));
  const outcome =
    master === fault.oldMaster ? 'The master has not changed.' : `The new master is ${shortAddress(master)}.`;
  return {
    tone: ours.every(({ sinceFault: { lost, hung } }) => lost + hung === 0) ? 'good' : 'bad',
    headline: `${fault.title}: ${summarize(ours)}. ${outcome}`,
    details: current === master ? [] : [`A later failover has made ${shortAddress(current)} the master.`],
    rows: [...baselines.flatMap((baseline) => compare(baseline, ours)), ...unpairedRows(unpaired)],
  };
}

/** Counts the lanes that lost writes, because a total of their writes could not be compared with one baseline. */
function summarize(ours: readonly LaneState[]): string {
  if (ours.length === 0) return 'no switchmaster lane was running';
  const losing = ours.filter(({ sinceFault }) => sinceFault.lost > 0).length;
  if (losing === 0) return 'no writes lost with switchmaster';
  return `${losing} of ${ours.length} switchmaster lanes lost writes`;
}

/** The same library with and without switchmaster. The rates are shown if they differ. */
function compare(baseline: LaneState, ours: readonly LaneState[]): Row[] {
  const lane = ours.find(({ name }) => name === baseline.baselineFor);
  if (!lane) return [rowOf(baseline.title, baseline)];
  const rate = ({ ratePerSecond }: LaneState): string =>
    lane.ratePerSecond === baseline.ratePerSecond ? '' : ` at ${formatCount(ratePerSecond)}/s`;
  return [
    rowOf(`${lane.name} with switchmaster${rate(lane)}`, lane),
    rowOf(`${baseline.title}${rate(baseline)}`, baseline),
  ];
}

/** One row for each lane that had a problem. The others share the row of the one with the longest downtime. */
function unpairedRows(lanes: readonly LaneState[]): Row[] {
  const hasProblem = ({ sinceFault: { lost, failed, hung } }: LaneState): boolean => lost + failed + hung > 0;
  const healthy = lanes.filter((lane) => !hasProblem(lane));
  const [slowest] = healthy.toSorted((a, b) => b.sinceFault.longestGapMs - a.sinceFault.longestGapMs);
  const rows = lanes.filter(hasProblem).map((lane) => rowOf(`${lane.name} with switchmaster`, lane));
  return slowest ? [...rows, rowOf('other switchmaster lanes, at most', slowest)] : rows;
}

function rowOf(label: string, { sinceFault: { lost, failed, hung, longestGapMs } }: LaneState): Row {
  return [label, lost, failed, hung, longestGapMs];
}
