import type { Phase, PhaseMessage } from '../src/page/messages.ts';

/** The phases of a failover that succeeds, in their usual order. */
export const usualOrder: readonly Phase[] = [
  'down',
  'elected',
  'hold',
  'promoted',
  'announced',
  'moved',
  'demoted',
];

export interface Step {
  readonly phase: Phase;
  /** Missing if the failover has skipped the phase, or not reached it. */
  readonly at?: number;
}

/** The phases of one failover in the order in which they happened. The others keep their usual position. */
export function stepsOf(seen: readonly PhaseMessage[]): Step[] {
  // A failover can still move the clients after its hold was released.
  const taken = new Map(
    seen.map((message) => [positionOf(message.phase), beforeAnnouncement(message, seen)]),
  );
  const byTime = [...taken.values()].toSorted(
    (a, b) => a.at - b.at || positionOf(a.phase) - positionOf(b.phase),
  );
  return usualOrder.map((phase, position) => (taken.has(position) && byTime.shift()) || { phase });
}

/** A promotion precedes its announcement, even if the resolver's poll shows it only afterwards. */
function beforeAnnouncement(message: PhaseMessage, seen: readonly PhaseMessage[]): PhaseMessage {
  const announced = message.phase === 'promoted' && seen.find(({ phase }) => phase === 'announced');
  return announced ? { ...message, at: Math.min(message.at, announced.at) } : message;
}

/** The index of a phase among the steps of its own failover. */
export function stepIndexOf({ phase, failover }: PhaseMessage, all: readonly PhaseMessage[]): number {
  return stepsOf(all.filter((other) => other.failover === failover)).findIndex(
    (step) => positionOf(step.phase) === positionOf(phase),
  );
}

/** `released` takes the place of `moved`. */
function positionOf(phase: Phase): number {
  return usualOrder.indexOf(phase === 'released' ? 'moved' : phase);
}
