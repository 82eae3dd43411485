import { nextAction } from '../../../packages/core/src/guard/next-action.ts';
import type { Decide } from './agent.ts';

/** Deliberately faulty guards, which the model must detect. */
export const guardMutants: readonly {
  readonly breaks: string;
  readonly what: string;
  /** A seed that finds the violation quickly. */
  readonly seed: number;
  readonly decide: Decide;
}[] = [
  {
    breaks: 'no failover of a live master',
    what: 'skips the grace period',
    seed: 5,
    decide: (outage, sentinels, settings, now) =>
      nextAction(outage, sentinels, { ...settings, graceMs: 1 }, now),
  },
  {
    breaks: 'the most data',
    what: 'ignores replication offsets',
    seed: 196,
    decide: (outage, sentinels, settings, now) => {
      const replicas = new Map([...outage.replicas].map(([key, reply]) => [key, { ...reply, offset: 1 }]));
      return nextAction({ ...outage, replicas }, sentinels, settings, now);
    },
  },
  {
    breaks: 'one new master',
    what: 'skips the election',
    seed: 5,
    decide: (outage, sentinels, settings, now) => {
      const decision = nextAction(outage, sentinels, settings, now);
      return decision.do === 'elect' ? { do: 'order', sentinel: decision.sentinel } : decision;
    },
  },
];
