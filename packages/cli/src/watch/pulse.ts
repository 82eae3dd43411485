import { setTimeout as sleep } from 'node:timers/promises';
import type { ConnectionOptions } from '../connection-options.ts';
import { openDeployment } from '../deployment.ts';
import { type Headline, headlineOf } from '../doctor/headline.ts';
import { sorted, type Survey } from '../doctor/survey.ts';
import { takeSurvey } from '../doctor/take-survey.ts';
import { clockMs } from './happening.ts';
import type { HeadlineNews } from './state.ts';

const calmMs = 5000;
const restlessMs = 1000;

export interface Pulse {
  readonly headline: Headline;
  readonly survey: Survey;
}

/** Takes a survey, and returns the doctor's headline. */
export async function feelPulse(options: ConnectionOptions, signal: AbortSignal): Promise<Pulse> {
  using deployment = await openDeployment(options, signal);
  const survey = sorted(await takeSurvey(deployment, signal));
  return { headline: headlineOf(survey), survey };
}

/** Repeats the survey until `signal` fires, more often while something is wrong. */
export async function keepPulse(
  options: ConnectionOptions,
  isCalm: () => boolean,
  tell: (news: HeadlineNews) => void,
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    // The servers may answer later, and the feed reports the error.
    const pulse = await feelPulse(options, signal).catch(() => undefined);
    if (signal.aborted) return;
    const { text = '', outage } = pulse?.headline ?? {};
    if (pulse)
      tell({ type: 'headline', at: clockMs(), name: options.name, text, outage: outage !== undefined });
    const isWell = outage === undefined && isCalm();
    const isDue = isWell ? () => !isCalm() : () => false;
    const deadline = performance.now() + (isWell ? calmMs : restlessMs);
    while (performance.now() < deadline && !signal.aborted && !isDue())
      await sleep(200, undefined, { signal, ref: false }).catch(() => {});
  }
}
