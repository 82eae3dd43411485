import { isFullRun } from '@switchmaster/test-support/test-level';
import { describe, expect, test } from 'vitest';
import { kinds, search } from './kinds.ts';
import { mutants } from './mutants.ts';
import { invariants } from './invariants.ts';

describe('the model', () => {
  // `pnpm model` runs many more histories.
  test.each([
    ['sentinel', isFullRun ? 300 : 100],
    ['fuzz', isFullRun ? 1000 : 300],
    ['planned', isFullRun ? 500 : 150],
    ['start', isFullRun ? 500 : 150],
    ['eviction', isFullRun ? 200 : 50],
    ['interrupted', isFullRun ? 300 : 100],
    ['partition', isFullRun ? 200 : 50],
  ] as const)(
    'finds no violation: %s',
    async (kind, runs) => {
      const { failure } = await search(kind, { runs, seed: 20 });
      expect(failure?.trace.join('\n')).toBeUndefined();
      // CPU-bound, so it takes many times as long on a busy machine.
    },
    240_000,
  );

  test.each(mutants)('detects that $what', async ({ breaks, subject, kind: only }) => {
    let noticed: string | undefined;
    for (const kind of only ? [only] : kinds) {
      if (noticed?.startsWith(breaks)) break;
      const { failure } = await search(kind, { runs: 200, seed: 2, subject, shrink: false });
      noticed = failure?.error.message;
    }
    expect(noticed).toContain(`${breaks}: `);
  });

  test('has a mutant for every invariant', () => {
    expect(invariants.filter((one) => !mutants.some(({ breaks }) => breaks === one))).toEqual([]);
  });

  test('produces the same trace for the same seed', async () => {
    const subject = mutants[0]?.subject;
    if (subject === undefined) throw new Error('no mutant');
    const first = await search('sentinel', { runs: 50, seed: 3, subject });
    const again = await search('sentinel', { runs: 50, seed: 3, subject, path: first.failure?.path });
    expect(first.failure?.trace.length).toBeGreaterThan(0);
    expect(again.failure?.trace).toEqual(first.failure?.trace);
  });
});
