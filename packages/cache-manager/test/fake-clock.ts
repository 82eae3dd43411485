import { vi } from 'vitest';
import { clock } from '../src/clock.ts';

const real = { ...clock };

/** Like `vi.useFakeTimers()`, but includes the store's clock. */
export function useFakeClock(): void {
  vi.useFakeTimers();
  const timers = { setTimeout, clearTimeout, setInterval, clearInterval, setImmediate };
  Object.assign(clock, { ...timers, now: () => performance.now() } satisfies typeof clock);
}

export function useRealClock(): void {
  vi.useRealTimers();
  Object.assign(clock, real);
}
