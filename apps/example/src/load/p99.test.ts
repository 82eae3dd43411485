import { expect, test } from 'vitest';
import { p99 } from './p99.ts';

test.each([
  { latencies: [], expected: null },
  { latencies: [0.123_45], expected: 0.123 },
  { latencies: [30, 10], expected: 30 },
  { latencies: Array.from({ length: 100 }, (_, i) => 100 - i), expected: 99 },
])('the p99 of $latencies.length latencies is $expected', ({ latencies, expected }) => {
  expect(p99(latencies)).toBe(expected);
});
