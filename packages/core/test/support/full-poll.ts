import { now } from '../../src/clock.ts';
import { advancePollClock, polledThrough } from '../../src/event-loop/poll-clock.ts';

/** Resolves when everything that has arrived by now has been processed. */
export async function fullPoll(): Promise<void> {
  const start = now();
  while (polledThrough() < start) await new Promise<void>((resolve) => advancePollClock(resolve));
}
