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
  const byTime = seen.toSorted((a, b) => a.at - b.at || positionOf(a.phase) - positionOf(b.phase));
  const taken = new Set(seen.map(({ phase }) => positionOf(phase)));
  return usualOrder.map((phase, position) => (taken.has(position) && byTime.shift()) || { phase });
}

/** `released` takes the place of `moved`. */
export function positionOf(phase: Phase): number {
  return usualOrder.indexOf(phase === 'released' ? 'moved' : phase);
}
