import { expect, test } from 'vitest';
import { longestGap, outageOf } from '../src/scenario/gap.ts';

test.each([
  ['between two replies', [99, 110, 150, 160, 195], { from: 110, ms: 40 }],
  ['starting before the fault', [60, 120, 150, 180], { from: 60, ms: 60 }],
  ['until the end, if the client never recovers', [90, 105], { from: 105, ms: 95 }],
  ['the whole window, without any reply', [], { from: 100, ms: 100 }],
  ['before the window: not counted', [10, 95, 130, 170], { from: 130, ms: 40 }],
  ['after the window: not counted', [99, 140, 160, 199, 900], { from: 99, ms: 41 }],
  ['replies out of order', [160, 99, 120, 190], { from: 120, ms: 40 }],
])('the longest gap: %s', (_, times, gap) => {
  expect(longestGap(times, { from: 100, to: 200 })).toEqual(gap);
});

test('a write that is acknowledged but later lost does not end an outage', () => {
  const acks = [
    { at: 100, lost: false },
    { at: 500, lost: true },
    { at: 9000, lost: false },
    { at: 9050, lost: false },
  ];
  expect(outageOf(acks, { from: 100, to: 9100 })).toEqual({ from: 100, ms: 8900, hasRecovered: true });
  expect(outageOf(acks.slice(0, 2), { from: 100, to: 9100 })).toEqual({
    from: 100,
    ms: 9000,
    hasRecovered: false,
  });
});
