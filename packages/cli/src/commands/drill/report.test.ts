import { expect, test } from 'vitest';
import { type DrillReport, hasFailed } from './report.ts';

const passed: DrillReport = {
  fault: 'failover',
  client: 'core',
  acknowledged: 100,
  lost: 0,
  failed: 0,
  hung: 0,
  longestGapMs: 70,
  errors: [],
};

test.each([
  [{}, false],
  [{ failed: 1 }, false],
  [{ lost: 1 }, true],
  [{ hung: 1 }, true],
  [{ reason: 'writes did not resume' }, true],
])('a drill with %j has failed: %s', (result, expected) => {
  expect(hasFailed({ ...passed, ...result })).toBe(expected);
});
