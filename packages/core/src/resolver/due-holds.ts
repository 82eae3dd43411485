import { now } from '../clock.ts';
import { shared } from '../cross-copy.ts';

interface HoldSchedule {
  readonly holds: Map<() => void, number>;
  nextAt: number;
}

// Other versions of core in the same process use this key too.
const schedule = shared('planned-holds', (): HoldSchedule => ({ holds: new Map(), nextAt: Infinity }));

/** Plans a hold: whoever writes at that moment or later calls `hold` first. `Infinity` removes it. */
export function scheduleHold(hold: () => void, at: number): void {
  if ((schedule.holds.get(hold) ?? Infinity) === at) return;
  if (at === Infinity) schedule.holds.delete(hold);
  else schedule.holds.set(hold, at);
  schedule.nextAt = Math.min(...schedule.holds.values());
}

/**
 * Begins every hold that is due. Adapters call it before they write. A process that stood still runs its timers late, and
 * the user's may come before the one that begins the hold: what they write would be lost.
 *
 * @example
 * const write = socket.write;
 * socket.write = (...args) => {
 *   applyDueHolds(); // may cork the socket
 *   return write.apply(socket, args);
 * };
 */
export function applyDueHolds(): void {
  if (schedule.nextAt === Infinity || now() < schedule.nextAt) return;
  for (const [hold, at] of [...schedule.holds]) {
    if (at > now()) continue;
    scheduleHold(hold, Infinity);
    hold();
  }
}
