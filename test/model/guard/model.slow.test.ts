import { isFullRun } from '@switchmaster/test-support/test-level';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { check } from '../check.ts';
import type { Decide } from './agent.ts';
import { guardHistories, runGuardHistory } from './history.ts';
import { guardMutants } from './mutants.ts';

/** Runs random histories, and returns the first invariant violation. */
async function search(numRuns: number, seed: number, decide?: Decide): Promise<string | undefined> {
  const property = fc.property(guardHistories, async (history) => {
    const { violation } = await runGuardHistory(history, decide);
    if (violation) throw violation;
  });
  const { errorInstance } = await check(property, { numRuns, seed, endOnFailure: true });
  return errorInstance instanceof Error ? errorInstance.message : undefined;
}

// These tests are CPU-bound, so they take many times longer on a busy machine.
const timeoutMs = 240_000;

test(
  'two guards violate no invariant under random partitions and server failures',
  async () => expect(await search(isFullRun ? 150 : 50, 11)).toBeUndefined(),
  timeoutMs,
);

test.each(guardMutants)(
  'the model detects a guard that $what',
  async ({ breaks, seed, decide }) => expect((await search(400, seed, decide)) ?? '').toContain(breaks),
  timeoutMs,
);
