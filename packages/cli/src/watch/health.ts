import { setTimeout as sleep } from 'node:timers/promises';
import type { ConnectionOptions } from '../connection-options.ts';
import { openDeployment } from '../deployment.ts';
import { type Headline, headlineOf } from '../doctor/headline.ts';
import { sortSnapshot, type Snapshot } from '../doctor/snapshot.ts';
import { collectSnapshot } from '../doctor/collect.ts';
import { clockMs } from './event.ts';
import type { HeadlineEvent } from './state.ts';

const idleIntervalMs = 5000;
const activeIntervalMs = 1000;

export interface Health {
  readonly headline: Headline;
  readonly snapshot: Snapshot;
}

/** Takes a survey, and returns the doctor's headline. */
export async function checkHealth(options: ConnectionOptions, signal: AbortSignal): Promise<Health> {
  using deployment = await openDeployment(options, signal);
  const snapshot = sortSnapshot(await collectSnapshot(deployment, signal));
  return { headline: headlineOf(snapshot), snapshot };
}

/** Repeats the survey until `signal` fires, more often while something is wrong. */
export async function pollHealth(
  options: ConnectionOptions,
  isStable: () => boolean,
  emit: (news: HeadlineEvent) => void,
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    // The servers may answer later, and the feed reports the error.
    const health = await checkHealth(options, signal).catch(() => undefined);
    if (signal.aborted) return;
    const { text = '', outage } = health?.headline ?? {};
    if (health)
      emit({ type: 'headline', at: clockMs(), name: options.name, text, outage: outage !== undefined });
    const isWell = outage === undefined && isStable();
    const isDue = isWell ? () => !isStable() : () => false;
    const deadline = performance.now() + (isWell ? idleIntervalMs : activeIntervalMs);
    while (performance.now() < deadline && !signal.aborted && !isDue())
      await sleep(200, undefined, { signal, ref: false }).catch(() => {});
  }
}
