import { expect, test } from 'vitest';
import { findRegressions } from './regressions.ts';
import type { RunResult } from './types.ts';

const healthy: RunResult = {
  startMs: 100,
  startError: undefined,
  acknowledged: 100,
  lost: 0,
  failed: 0,
  failsAfterMs: undefined,
  firstError: undefined,
  gapMs: 1000,
  works: true,
  closeMs: 5,
};
const failing: RunResult = { ...healthy, works: false, failed: 200, failsAfterMs: 200, firstError: 'gone' };
const hanging: RunResult = { ...healthy, works: false, gapMs: 18_000 };

test.each<[what: string, plain: RunResult, subject: RunResult, regressions: string[]]>([
  ['the same', healthy, healthy, []],
  ['better', { ...healthy, lost: 50, failed: 40, gapMs: 9000 }, healthy, []],
  ['both fail quickly', failing, { ...failing, failsAfterMs: 900, failed: 300 }, []],
  [
    'hangs where the plain client fails',
    failing,
    hanging,
    ['the first write fails after an unlimited time; the plain client after 200 ms'],
  ],
  ['keeps working where the plain client fails', failing, healthy, []],
  ['the plain client hangs', hanging, failing, []],
  [
    'never recovers',
    healthy,
    failing,
    ['does not recover: gone', 'fails 200 writes; the plain client fails 0. First error: gone'],
  ],
  ['loses writes', healthy, { ...healthy, lost: 60 }, ['loses 60 writes; the plain client loses 0']],
  ['pauses', healthy, { ...healthy, gapMs: 9000 }, ['pauses for 9000 ms; the plain client for 1000 ms']],
  ['does not start', healthy, { ...healthy, startError: 'closed' }, ['does not start: closed']],
  [
    'starts late',
    healthy,
    { ...healthy, startMs: undefined },
    ['starts after an unlimited time; the plain client after 100 ms'],
  ],
  [
    'it does not close',
    healthy,
    { ...healthy, closeMs: undefined },
    ['closes after an unlimited time; the plain client after 5 ms'],
  ],
])('%s', (_, plain, subject, regressions) => {
  expect(findRegressions(plain, subject)).toEqual(regressions);
});
