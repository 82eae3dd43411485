import type { LaneState } from '../src/page/messages.ts';
import { formatCount, formatDuration, formatSeconds, shortAddress } from './format.ts';
import type { Fault, Verdict } from './verdict.ts';

/**
 * The text that describes the result of the last fault. It changes only when the result does, so that screen
 * readers can announce it.
 */
export interface VerdictText {
  readonly tone: 'calm' | 'busy' | 'good' | 'bad';
  readonly headline: string;
  readonly details: readonly string[];
}

/** @param overload Why the machine is too overloaded for a fair result, if it is. */
export function describeVerdict(verdict: Verdict, overload?: string): VerdictText {
  const text = describeState(verdict);
  if (overload === undefined) return text;
  const notice = 'This machine is too overloaded for a fair result.';
  const advice = `${overload} Stop other programs, or lower the rates.`;
  return verdict.state === 'idle'
    ? { tone: 'bad', headline: notice, details: [advice] }
    : { ...text, details: [`${notice} ${advice}`, ...text.details] };
}

function describeState(verdict: Verdict): VerdictText {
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
    case 'refused':
      return { tone: 'bad', headline: `${verdict.fault.title}: not possible`, details: [verdict.reason] };
    case 'final':
      return finalText(verdict);
  }
}

/**
 * The text to show until the results are known. Results need a settled cluster, which takes ten seconds or
 * more.
 */
function pendingText({ title, causesFailover, movedMs }: Fault): VerdictText {
  const details = [`${title}: results follow once all nodes replicate from the master.`];
  if (!causesFailover) return { tone: 'busy', headline: 'Clients keep writing. Verifying writes…', details };
  if (movedMs === undefined) {
    return {
      tone: 'busy',
      headline: `${title}: in progress`,
      details: ['Clients are waiting for the new master.'],
    };
  }
  return {
    tone: 'busy',
    headline: `Clients moved after ${formatSeconds(movedMs)}. Verifying writes…`,
    details,
  };
}

function finalText({ fault, to, lanes }: Extract<Verdict, { state: 'final' }>): VerdictText {
  const ours = lanes.filter((lane) => lane.ours);
  const baselines = lanes.filter((lane) => !lane.ours);
  const unpaired = ours.filter(({ name }) => !baselines.some(({ baselineFor }) => baselineFor === name));
  const newMaster = fault.causesFailover && to ? ` The new master is ${shortAddress(to)}.` : '';
  return {
    tone: ours.every(({ sinceFault: { lost, hung } }) => lost + hung === 0) ? 'good' : 'bad',
    headline: `${fault.title}: ${summarize(ours)}.${newMaster}`,
    details: [...baselines.flatMap((baseline) => compare(baseline, ours)), ...describeUnpaired(unpaired)],
  };
}

/**
 * Summarizes the switchmaster lanes by counting those that lost writes. A total of lost writes over several
 * lanes could not be compared with a single baseline.
 */
function summarize(ours: readonly LaneState[]): string {
  if (ours.length === 0) return 'no switchmaster lane was running';
  const losing = ours.filter(({ sinceFault }) => sinceFault.lost > 0).length;
  if (losing === 0) return 'no writes lost with switchmaster';
  return `${losing} of ${ours.length} switchmaster lanes lost writes`;
}

/** The same library with and without switchmaster. The rates are shown if they differ. */
function compare(baseline: LaneState, ours: readonly LaneState[]): string[] {
  const lane = ours.find(({ name }) => name === baseline.baselineFor);
  if (!lane) return [describeLane(baseline.title, baseline)];
  const rate = ({ ratePerSecond }: LaneState): string =>
    lane.ratePerSecond === baseline.ratePerSecond ? '' : ` at ${formatCount(ratePerSecond)}/s`;
  return [
    describeLane(`${lane.name} with switchmaster${rate(lane)}`, lane),
    describeLane(`${baseline.title}${rate(baseline)}`, baseline),
  ];
}

/** One line for each lane that had a problem, and one line for all the others. */
function describeUnpaired(lanes: readonly LaneState[]): string[] {
  const hasProblem = ({ sinceFault: { lost, failed, hung } }: LaneState): boolean => lost + failed + hung > 0;
  const healthy = lanes.filter((lane) => !hasProblem(lane)).map(({ name }) => name);
  return [
    ...lanes.filter(hasProblem).map((lane) => describeLane(lane.name, lane)),
    ...(healthy.length > 0 ? [`${healthy.join(', ')}: 0 lost, 0 failed.`] : []),
  ];
}

function describeLane(
  label: string,
  { sinceFault: { lost, failed, hung, longestGapMs } }: LaneState,
): string {
  const counts = [`${formatCount(lost)} lost`, `${formatCount(failed)} failed`];
  if (hung > 0) counts.push(`${formatCount(hung)} hung`);
  return `${label}: ${counts.join(', ')}, downtime ${formatDuration(longestGapMs)}.`;
}
