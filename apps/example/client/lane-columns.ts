import type { LaneState, Totals, Verdict } from '../src/page/messages.ts';
import { formatCount, formatDowntime, minDowntimeMs } from './format.ts';
import { totalsIn } from './result-lanes.ts';

export type Period = 'sinceFault' | 'totals';

/** A numeric column of the table of lanes. */
export interface Column {
  readonly key: Exclude<keyof Totals, 'lostAt' | 'lastFailure' | 'cache'>;
  readonly heading: string;
  readonly meaning: string;
  /** Whether it counts operations that went wrong. */
  readonly isProblem?: boolean;
}

export const columns: readonly Column[] = [
  { key: 'acknowledged', heading: 'Acknowledged', meaning: 'The client reported success.' },
  { key: 'unverified', heading: 'Unverified', meaning: 'Acknowledged, but not yet looked up on the master.' },
  {
    key: 'lost',
    heading: 'Lost',
    meaning:
      'Acknowledged, but missing on the master. For the cache: an outdated read, or a set() that a planned failover has dropped.',
    isProblem: true,
  },
  {
    key: 'failed',
    heading: 'Failed',
    meaning: 'The client reported an error. The write may or may not have run.',
    isProblem: true,
  },
  {
    key: 'hung',
    heading: 'Hung',
    meaning:
      'Still waiting for a reply, for more than five seconds. Once it succeeds or fails, it no longer counts.',
    isProblem: true,
  },
  {
    key: 'longestGapMs',
    heading: 'Downtime',
    meaning: `The longest wait for an acknowledged write, if it is ${minDowntimeMs} ms or more. Lost writes do not end it.`,
  },
];

const dash = '–';

export function totalsOf(lane: LaneState, period: Period, verdict: Verdict): Totals {
  return period === 'sinceFault' && verdict.state !== 'idle'
    ? totalsIn(verdict.incident, lane)
    : lane[period];
}

export function cellText(
  { key, isProblem }: Column,
  lane: LaneState,
  period: Period,
  verdict: Verdict,
): string {
  const value = totalsOf(lane, period, verdict)[key];
  const isDowntime = key === 'longestGapMs';
  const text = isDowntime ? formatDowntime(value) : formatCount(value);
  if (verdict.state === 'idle') return text;
  if (!verdict.incident.lanes.some(({ name }) => name === lane.name)) {
    // A lane that missed a part of the incident would seem to have done better than the others.
    const isUnknown = isDowntime || (isProblem === true && value === 0);
    return period === 'sinceFault' && isUnknown ? dash : text;
  }
  const isVerifying = verdict.state === 'failing-over' || verdict.state === 'checking';
  // Until its losses are known, a client that writes to the old master seems to have the least downtime.
  return isVerifying && (isDowntime || (key === 'lost' && value === 0)) ? 'pending' : text;
}
