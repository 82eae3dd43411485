import { performance } from 'node:perf_hooks';
import { clearInterval, clearTimeout, setImmediate, setInterval, setTimeout } from 'node:timers';

/**
 * Timeouts, retries and the journal use real time, because Redis replies no sooner when a test advances its fake timers.
 * Entries expire by the global `Date` and `performance`, so that a test can expire them.
 */
export const clock: Pick<
  typeof globalThis & typeof performance,
  'now' | 'setTimeout' | 'clearTimeout' | 'setInterval' | 'clearInterval' | 'setImmediate'
> = { now: () => performance.now(), setTimeout, clearTimeout, setInterval, clearInterval, setImmediate };

/** The time since `start`, within one event-loop iteration. Anything beyond 100 ms is a stall, and does not count. */
export const activeMsSince = (start: number): number => Math.min(100, clock.now() - start);

/** Waits for `ms`, or until `work` has settled. It keeps the process alive meanwhile. */
export async function within(ms: number, work?: Promise<unknown>): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const elapsed = new Promise((resolve) => (timer = clock.setTimeout(resolve, ms)));
  await (work ? Promise.race([work, elapsed]) : elapsed).finally(() => clock.clearTimeout(timer));
}
