import { now } from '../clock.ts';
import { shared } from '../cross-copy.ts';

interface HoldSchedule {
  readonly holds: Map<() => void, number>;
  nextAt: number;
}

const schedule = shared('planned-holds', (): HoldSchedule => ({ holds: new Map(), nextAt: Infinity }));

/** Schedules `hold` to be called by the first {@link applyDueHolds} at or after `at`. `Infinity` cancels it. */
export function scheduleHold(hold: () => void, at: number): void {
  if ((schedule.holds.get(hold) ?? Infinity) === at) return;
  if (at === Infinity) schedule.holds.delete(hold);
  else schedule.holds.set(hold, at);
  schedule.nextAt = Math.min(...schedule.holds.values());
}

/**
 * Starts any hold whose time has come. Call it before each write in a custom client. After an event-loop stall, the
 * application's timers can run before the timer that starts the hold, and their writes would be lost.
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
