import { expect, test } from 'vitest';
import type { EpisodeResult } from '../src/chaos/episode.ts';
import { planOf } from '../src/chaos/plan.ts';
import { summarize } from '../src/chaos/summary.ts';

function outcome(skipped: string | undefined): EpisodeResult {
  const counts = { number: 0, maxStallMs: 0, tookMs: 0 };
  return { ...counts, plan: planOf(1, 0), clientStats: [], refused: [], violations: [], skipped };
}

test.each<[title: string, skipped: (string | undefined)[], violations: string[]]>([
  ['passes if some of its episodes are skipped', ['divided', undefined], []],
  ['fails if all of its episodes are skipped', ['divided', 'divided'], ['no episode was verified']],
])('a run %s', (_, skipped, violations) => {
  expect(summarize(1, skipped.map(outcome)).violations).toEqual(violations);
});
