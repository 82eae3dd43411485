/**
 * How eagerly a node is asked for its role: `fast` each few milliseconds, since writes wait for its
 * answer; `medium` while it decides something; `idle` to see that all is well.
 */
export type PollRate = 'fast' | 'medium' | 'idle';

/** How a node was asked so far. */
export interface PollHistory {
  readonly rate: PollRate;
  /** How many questions were asked at this pace. */
  readonly count: number;
  /** How many of the last questions in a row were not answered. */
  readonly failures: number;
  /** The pause of the pace `idle`. */
  readonly idleMs: number;
}

const fastMs = 3;
const mediumMs = 50;
/** After so many fast questions, a few milliseconds make no difference any more. */
const maxFastPolls = 500;
/** After so many medium questions (about 5 s), tenths of a second make no difference. */
const maxMediumPolls = 100;

/** The pause before a node is asked again. `random`, from 0 to 1, varies the pause by up to a fifth. */
export function nextPollDelay({ rate, count, failures, idleMs }: PollHistory, random: number): number {
  if (rate === 'fast' && count < maxFastPolls) return fastMs;
  const jitter = 0.8 + random * 0.4;
  if (rate === 'idle') return idleMs * jitter;
  const extraPolls = count - maxMediumPolls - (rate === 'fast' ? maxFastPolls : 0);
  const slower = 2 ** Math.min(Math.max(failures, extraPolls, 0), 4);
  return Math.min(mediumMs * slower, idleMs) * jitter;
}
