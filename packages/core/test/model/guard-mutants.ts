import { nextAction } from '../../src/guard/next-action.ts';
import type { Decide } from './guard-agent.ts';

/** Guards that break a promise on purpose: the model has to notice. */
export const guardMutants: readonly {
  readonly breaks: string;
  readonly what: string;
  /** A seed with which the model notices soon. */
  readonly seed: number;
  readonly decide: Decide;
}[] = [
  {
    breaks: 'no order while the master is there',
    what: 'a supervisor gets no time',
    seed: 5,
    decide: (outage, sentinels, settings, now) =>
      nextAction(outage, sentinels, { ...settings, graceMs: 1 }, now),
  },
  {
    breaks: 'the most data',
    what: 'all replicas are taken for equal',
    seed: 196,
    decide: (outage, sentinels, settings, now) => {
      const replicas = new Map([...outage.replicas].map(([key, answer]) => [key, { ...answer, offset: 1 }]));
      return nextAction({ ...outage, replicas }, sentinels, settings, now);
    },
  },
  {
    breaks: 'one new master',
    what: 'a sentinel is told to fail over that nobody has elected',
    seed: 5,
    decide: (outage, sentinels, settings, now) => {
      const decision = nextAction(outage, sentinels, settings, now);
      return decision.do === 'elect' ? { do: 'order', sentinel: decision.sentinel } : decision;
    },
  },
];
