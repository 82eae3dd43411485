import { isFullRun } from '@switchmaster/test-support/test-level';
import { describe, expect, test } from 'vitest';
import { invariants } from './invariants.ts';
import { search } from './kinds.ts';
import { mutants } from './mutants.ts';

// These tests are CPU-bound, so they take many times longer on a busy machine.
describe('the model', { timeout: 240_000 }, () => {
  // `pnpm model` runs many more histories.
  test.each([
    ['planned', 100],
    ['sentinel', 30],
    ['fuzz', 300],
    ['start', 30],
    ['eviction', 10],
    ['interrupted', 30],
    ['partition', 10],
  ] as const)('finds no violation: %s', async (kind, runs) => {
    const { failure } = await search(kind, { runs: isFullRun ? 3 * runs : runs, seed: 20 });
    expect(failure?.trace.join('\n')).toBeUndefined();
  });

  test.each(mutants)('detects that $what', async ({ breaks, subject, kind = 'sentinel' }) => {
    const { failure } = await search(kind, { runs: 2000, seed: 2, subject, shrink: false, only: breaks });
    expect(failure?.violation?.message).toContain(`${breaks}: `);
  });

  test('has a mutant for every invariant', () => {
    expect(invariants.filter((one) => !mutants.some(({ breaks }) => breaks === one))).toEqual([]);
  });

  test('produces the same trace for the same seed, whatever ran before', async () => {
    const subject = mutants[0]?.subject;
    if (subject === undefined) throw new Error('no mutant');
    const first = await search('sentinel', { runs: 50, seed: 3, subject, shrink: false });
    await search('planned', { runs: 10, seed: 3 });
    const again = await search('sentinel', { runs: 50, seed: 3, subject, path: first.failure?.path });
    expect(first.failure?.trace.length).toBeGreaterThan(0);
    expect(again.failure?.trace).toEqual(first.failure?.trace);
  });
});
