import { describe, expect, test } from 'vitest';
import { faults } from '../src/chaos/faults.ts';
import { mayLose, planOf } from '../src/chaos/plan.ts';

describe('a plan', () => {
  test('depends only on the seed and the episode number', () => {
    expect(planOf(7, 3)).toEqual(planOf(7, 3));
    expect(planOf(7, 3)).not.toEqual(planOf(7, 4));
    expect(planOf(7, 3)).not.toEqual(planOf(8, 3));
  });

  test('has one to four faults, and a thousand plans cover every fault', () => {
    const plans = Array.from({ length: 1000 }, (_, episode) => planOf(1, episode));
    expect(new Set(plans.map(({ steps }) => steps.length))).toEqual(new Set([1, 2, 3, 4]));
    const seen = new Set(plans.flatMap(({ steps }) => steps.map(({ fault }) => fault.name)));
    expect([...seen].toSorted()).toEqual(faults.map(({ name }) => name).toSorted());
  });

  test.each([
    [[], false],
    [['none'], false],
    [['planned'], false],
    [['planned', 'none'], false],
    [['participant', 'participant'], false],
    [['planned', 'participant'], true],
    [['master'], true],
  ] as const)('with risks %j may lose writes: %j', (risks, expected) => {
    expect(mayLose(risks)).toBe(expected);
  });
});
