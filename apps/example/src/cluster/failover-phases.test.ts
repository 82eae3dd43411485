import { expect, test } from 'vitest';
import type { Phase } from '../page/messages.ts';
import { addObservation, type Failover, noFailover } from './failover-phases.ts';

type Step = readonly [Phase, string];

/** The messages published for a sequence of observations, as `<failover> <phase> <node>`. */
function published(history: readonly Step[]): string[] {
  let failover: Failover = noFailover;
  return history.flatMap(([phase, node], at) => {
    const [next, message] = addObservation(failover, { at, phase, node });
    failover = next;
    return message ? [`${message.failover} ${message.phase} ${message.node}`] : [];
  });
}

const planned: readonly Step[] = [
  ['elected', 'b'],
  ['hold', 'b'],
  ['promoted', 'b'],
  ['announced', 'b'],
  ['moved', 'b'],
];

test.each<{ title: string; history: readonly Step[]; expected: readonly string[] }>([
  {
    title: 'a planned failover has its phases in order, the demotion last',
    history: [...planned, ['demoted', 'a'], ['demoted', 'a']],
    expected: ['1 elected b', '1 hold b', '1 promoted b', '1 announced b', '1 moved b', '1 demoted a'],
  },
  {
    title: 'a phase reported by several sentinels counts once',
    history: [['down', 'a'], ['down', 'a'], ...planned, ['announced', 'b'], ['announced', 'b']],
    expected: ['1 down a', '1 elected b', '1 hold b', '1 promoted b', '1 announced b', '1 moved b'],
  },
  {
    title: 'the next failover gets a new number, even before the old master is demoted',
    history: [...planned, ['down', 'b'], ['demoted', 'a'], ['elected', 'c']],
    expected: [
      '1 elected b',
      '1 hold b',
      '1 promoted b',
      '1 announced b',
      '1 moved b',
      '2 down b',
      '1 demoted a',
      '2 elected c',
    ],
  },
  {
    title: 'a late +switch-master is not attributed to the next failover',
    history: [...planned, ['elected', 'c'], ['announced', 'b'], ['moved', 'c'], ['announced', 'c']],
    expected: [...published(planned), '2 elected c', '2 moved c', '2 announced c'],
  },
  {
    title: 'a late +switch-master is ignored after the new master is marked as down',
    history: [...planned, ['down', 'b'], ['announced', 'b']],
    expected: [...published(planned), '2 down b'],
  },
  {
    title: 'a hold that is released ends the failover',
    history: [
      ['elected', 'b'],
      ['hold', 'b'],
      ['released', 'a'],
      ['elected', 'b'],
    ],
    expected: ['1 elected b', '1 hold b', '1 released a', '2 elected b'],
  },
  {
    title: 'a different candidate starts a new failover',
    history: [
      ['down', 'a'],
      ['elected', 'b'],
      ['elected', 'c'],
      ['moved', 'c'],
    ],
    expected: ['1 down a', '1 elected b', '2 elected c', '2 moved c'],
  },
  {
    title: 'a move without earlier phases is a failover of its own',
    history: [
      ['moved', 'b'],
      ['moved', 'c'],
    ],
    expected: ['1 moved b', '2 moved c'],
  },
  {
    title: 'a release without a hold is ignored',
    history: [
      ['released', 'a'],
      ['down', 'a'],
      ['released', 'a'],
    ],
    expected: ['1 down a'],
  },
])('$title', ({ history, expected }) => {
  expect(published(history)).toEqual(expected);
});
