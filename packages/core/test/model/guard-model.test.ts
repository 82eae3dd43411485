import { isFullRun } from '@switchmaster/test-support/test-level';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Decide } from './guard-agent.ts';
import { guardHistories, runGuardHistory } from './guard-history.ts';
import { guardMutants } from './guard-mutants.ts';

/** The message of the first broken promise. */
async function search(numRuns: number, seed: number, decide?: Decide): Promise<string | undefined> {
  const property = fc.asyncProperty(guardHistories, async (history) => {
    await runGuardHistory(history, decide);
  });
  const { errorInstance } = await fc.check(property, { numRuns, seed, endOnFailure: true });
  return errorInstance instanceof Error ? errorInstance.message : undefined;
}

// It is all computing: on a busy machine it takes many times as long.
const timeoutMs = 240_000;

test(
  'the guard breaks no promise in histories of two guards, partitions and failing servers',
  async () => expect(await search(isFullRun ? 150 : 50, 11)).toBeUndefined(),
  timeoutMs,
);

test.each(guardMutants)(
  'the model notices where $what',
  async ({ breaks, seed, decide }) => expect((await search(400, seed, decide)) ?? '').toContain(breaks),
  timeoutMs,
);
