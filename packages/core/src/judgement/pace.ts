/**
 * How eagerly a node is asked for its role: `urgent` each few milliseconds, since writes wait for its
 * answer; `brisk` while it decides something; `steady` to see that all is well.
 */
export type Pace = 'urgent' | 'brisk' | 'steady';

/** How a node was asked so far. */
export interface Asked {
  readonly pace: Pace;
  /** How many questions were asked at this pace. */
  readonly times: number;
  /** How many of the last questions in a row were not answered. */
  readonly failures: number;
  /** The pause of the pace `steady`. */
  readonly steadyMs: number;
}

const urgentMs = 3;
const briskMs = 50;
/** After so many urgent questions, a few milliseconds make no difference any more. */
const urgentTimes = 500;
/** After so many brisk questions (about 5 s), tenths of a second make no difference. */
const briskTimes = 100;

/** The pause before a node is asked again. `random`, from 0 to 1, varies the pause by up to a fifth. */
export function pauseBeforeNext({ pace, times, failures, steadyMs }: Asked, random: number): number {
  if (pace === 'urgent' && times < urgentTimes) return urgentMs;
  const jitter = 0.8 + random * 0.4;
  if (pace === 'steady') return steadyMs * jitter;
  const inVain = times - briskTimes - (pace === 'urgent' ? urgentTimes : 0);
  const slower = 2 ** Math.min(Math.max(failures, inVain, 0), 4);
  return Math.min(briskMs * slower, steadyMs) * jitter;
}
