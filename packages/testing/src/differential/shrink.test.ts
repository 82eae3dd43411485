import { expect, test, vi } from 'vitest';
import type { Program } from './program.ts';
import { shrink, type ShrinkOptions } from './shrink.ts';

const program = (args: string, faultAt: number): Program => ({
  steps: args.split(' ').map((word) => ({ kind: 'command', by: 'client', args: [word] })),
  faultAt,
});
const text = ({ steps }: Program): string =>
  steps.map((step) => (step.kind === 'command' ? step.args.join('') : step.kind)).join(' ');

test.each([
  ['a b c d e f g h', 3, ['c', 'f'], 'c f'],
  ['a b c d e f g h', 3, ['h'], 'h'],
  ['a b c d e f g', 0, ['a', 'b', 'd', 'g'], 'a b d g'],
])('shrinks %s to the steps that cause the failure', async (args, faultAt, needed, expected) => {
  const batchSizes: number[] = [];
  const smallest = await shrink(program(args, faultAt), {
    fails: async (candidates) => {
      batchSizes.push(candidates.length);
      return candidates.map((one) => needed.every((word) => text(one).split(' ').includes(word)));
    },
    batchSize: 6,
    rounds: 40,
  });
  expect(text(smallest)).toBe(expected);
  expect(Math.max(...batchSizes)).toBeLessThanOrEqual(6);
});

test('stops after the last round', async () => {
  const whole = program('a b c d', 1);
  const fails = vi.fn<ShrinkOptions['fails']>(async (candidates) => candidates.map(() => false));
  expect(await shrink(whole, { fails, batchSize: 1, rounds: 2 })).toBe(whole);
  expect(fails).toHaveBeenCalledTimes(2);
});
