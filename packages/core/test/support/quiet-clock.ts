import { setTimeout as sleep } from 'node:timers/promises';
import { isPromotionExpected } from '../../src/event-loop/event-loop-lag.ts';
import { polledThrough, recentMs } from '../../src/event-loop/poll-clock.ts';

/**
 * Waits until nothing that an earlier test has started advances the poll clock any more. No resolver may be open,
 * because it keeps the clock running.
 */
export async function untilClockIsQuiet(): Promise<void> {
  for (let before; before !== polledThrough() || isPromotionExpected(); await sleep(3 * recentMs))
    before = polledThrough();
}
