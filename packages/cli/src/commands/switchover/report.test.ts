import { expect, test } from 'vitest';
import { createColors, type Output } from '../../terminal/output.ts';
import { conclusion, exitCodeFor } from './report.ts';
import type { Verdict } from './state-machine.ts';

const output = { colors: createColors(false) } as Output;

test.each<[Verdict, boolean]>([
  ['switched', true],
  ['switched-with-trouble', false],
  ['unfinished', false],
])('the verdict %s says that it has switched, and that no write was lost: %s', (verdict, expected) => {
  const text = conclusion({ verdict, from: 'a:1', to: 'b:2', pausedMs: 5, steps: [] }, output);
  expect(text.includes('Switched')).toBe(expected);
  expect(text.includes('No acknowledged write was lost')).toBe(expected);
});

test.each([
  ['failed', 'unfinished', true],
  ['done', 'rolled-back', false],
] as const)('only an unconfirmed abort warns of lost writes: %s', (outcome, verdict, expected) => {
  const steps = [{ action: 'call-off', outcome, detail: '', tookMs: 1 }] as const;
  const text = conclusion({ verdict, from: 'a:1', to: 'b:2', pausedMs: 5, steps }, output);
  expect(text.includes('can still complete, and discard the writes that a:1 accepts')).toBe(expected);
});

test.each([
  [false, undefined, /^Unfinished: a cleanup step failed.* run REPLICAOF b 2 on it\.$/],
  [
    true,
    undefined,
    /^The new master b:2 is down or unreachable\. Run "switchmaster doctor" before you start it\.$/,
  ],
  [false, 'Keep the data.', /^Unfinished: Keep the data\.$/],
  [true, 'Keep the data.', /^Unfinished: The new master b:2 is down or unreachable\. Keep the data\.$/],
])(
  'after a failed demotion, the new master is down: %s, with the hint %s',
  (isNewMasterDown, skippedDemotionHint, expected) => {
    const steps = [{ action: 'demote', outcome: 'failed', detail: '', tookMs: 1 }] as const;
    const report = { verdict: 'unfinished', from: 'a:1', to: 'b:2', pausedMs: undefined, steps } as const;
    expect(conclusion(report, output, { isNewMasterDown, skippedDemotionHint })).toMatch(expected);
  },
);

test('an undone promotion warns of lost writes', () => {
  const steps = [{ action: 'take-back', outcome: 'done', detail: '', tookMs: 1 }] as const;
  const text = conclusion({ verdict: 'rolled-back', from: 'a:1', to: 'b:2', pausedMs: 5, steps }, output);
  expect(text).toMatch(/may be lost\. Rolled back/);
});

test.each([
  ['call-off', 130],
  ['take-back', 1],
] as const)('after Ctrl-C, a rollback with the step %s exits with %i', (action, expected) => {
  const steps = [{ action, outcome: 'done', detail: '', tookMs: 1 }] as const;
  const report = { verdict: 'rolled-back', from: 'a:1', to: 'b:2', pausedMs: 5, steps } as const;
  expect(exitCodeFor(report, true)).toBe(expected);
});
