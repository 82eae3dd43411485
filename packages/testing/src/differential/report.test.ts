import { expect, test } from 'vitest';
import { formatReport } from './report.ts';

test.for([
  { failovers: undefined, isNamed: false },
  { failovers: 1, isNamed: false },
  { failovers: 2, isNamed: true },
])('names the broken assumption after $failovers failovers: $isNamed', ({ failovers, isNamed }) => {
  const failure = {
    name: 'seed 1',
    program: { steps: [], faultAt: 0 },
    mismatch: { at: 0, expected: ['1'], actual: [] },
    reproductions: undefined,
    stalledMs: 0,
    failovers,
  };
  const report = formatReport({ programs: 1, failures: [failure], errors: new Map() });
  expect(report).toContain('1 with a wrong reply');
  expect(report.includes('Nothing else changes the master')).toBe(isNamed);
});
