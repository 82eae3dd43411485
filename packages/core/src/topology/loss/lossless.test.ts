import { expect, test } from 'vitest';
import { judgeMove, keepsCheckedWrites } from './lossless.ts';
import type { FailoverPhases } from '../state/topology.ts';

test.each<[title: string, phases: FailoverPhases, allWrites: boolean, checkedWrites: boolean]>([
  ['a planned failover', { selectedAt: 0, heldAt: 20, promotedAt: 60 }, true, true],
  [
    'a planned failover that was seen after a stall',
    { selectedAt: 60, heldAt: 60, promotedAt: 61 },
    false,
    true,
  ],
  ['a failover without a hold', { selectedAt: 0, promotedAt: 60 }, false, false],
  ['a failover that was only announced', { heldAt: 60 }, false, false],
  ['a crash', { downAt: -1000, selectedAt: 0, heldAt: 20, promotedAt: 60 }, false, false],
])('without offsets: %s', (_, phases, allWrites, checkedWrites) => {
  expect(judgeMove({ phases }, 0)).toEqual({ allWrites, checkedWrites });
  expect(keepsCheckedWrites({ phases })).toBe(checkedWrites);
});
