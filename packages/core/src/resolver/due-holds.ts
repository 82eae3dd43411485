import { now } from '../clock.ts';
import { shared } from '../shared.ts';

interface Plans {
  readonly holds: Map<() => void, number>;
  nextAt: number;
}

// Other versions of core in the same process use this key too.
const plans = shared('planned-holds', (): Plans => ({ holds: new Map(), nextAt: Infinity }));

/** Plans a hold: whoever writes at that moment or later calls `hold` first. `Infinity` removes it. */
export function planHold(hold: () => void, at: number): void {
  if ((plans.holds.get(hold) ?? Infinity) === at) return;
  if (at === Infinity) plans.holds.delete(hold);
  else plans.holds.set(hold, at);
  plans.nextAt = Math.min(...plans.holds.values());
}

/**
 * Begins every hold that is due. Adapters call it before they write. A process that stood still runs its timers late, and
 * the user's may come before the one that begins the hold: what they write would be lost.
 *
 * @example
 * const write = socket.write;
 * socket.write = (...args) => {
 *   holdWhatIsDue(); // may cork the socket
 *   return write.apply(socket, args);
 * };
 */
export function holdWhatIsDue(): void {
  if (plans.nextAt === Infinity || now() < plans.nextAt) return;
  for (const [hold, at] of [...plans.holds]) {
    if (at > now()) continue;
    planHold(hold, Infinity);
    hold();
  }
}
