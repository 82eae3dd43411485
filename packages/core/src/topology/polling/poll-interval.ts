/**
 * How often a node is polled for its role: `fast` while writes are waiting for the result, `medium` while a decision
 * depends on it, and `idle` for routine health checks.
 */
export type PollRate = 'fast' | 'medium' | 'idle';

export interface PollHistory {
  readonly rate: PollRate;
  /** The number of polls at this rate so far. */
  readonly count: number;
  /** The number of consecutive failed polls. */
  readonly failures: number;
  /** The interval at the rate `idle`. */
  readonly idleMs: number;
}

const fastMs = 3;
const mediumMs = 50;
/** After this many fast polls, polling slows down to `medium`. */
const maxFastPolls = 500;
/** After this many medium polls (about 5 s), polling backs off towards `idle`. */
const maxMediumPolls = 100;

/** The delay before the next poll. `random`, from 0 to 1, adds up to 20% of jitter. */
export function nextPollDelay({ rate, count, failures, idleMs }: PollHistory, random: number): number {
  if (rate === 'fast' && count < maxFastPolls) return fastMs;
  const jitter = 0.8 + random * 0.4;
  if (rate === 'idle') return idleMs * jitter;
  const extraPolls = count - maxMediumPolls - (rate === 'fast' ? maxFastPolls : 0);
  const slower = 2 ** Math.min(Math.max(failures, extraPolls, 0), 4);
  return Math.min(mediumMs * slower, idleMs) * jitter;
}
