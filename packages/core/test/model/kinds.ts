import fc from 'fast-check';
import { evictionHistories, runEvictionHistory } from './eviction-history.ts';
import { fuzzHistories, runFuzzHistory } from './fuzz-history.ts';
import { guardHistories, runGuardHistory } from './guard-history.ts';
import { histories, runHistory } from './history.ts';
import { interruptedHistories, partitionHistories, runInterruptedHistory } from './interrupted-history.ts';
import { plannedHistories, runPlannedHistory } from './planned-history.ts';
import type { Subject } from './resolver.ts';
import { runStartHistory, startHistories } from './start-history.ts';

export interface SearchResult {
  readonly numRuns: number;
  /** The shortest failing history that was found. `path` replays it. */
  readonly failure: { readonly error: Error; readonly path: string; readonly trace: string[] } | undefined;
}

export interface Search {
  readonly runs: number;
  readonly seed: number;
  /** Replays only the failing history with this path. */
  readonly path?: string | undefined;
  readonly subject?: Subject;
  readonly shrink?: boolean;
}

/** The default kinds; see `README.md`. */
export const kinds = [
  'sentinel',
  'fuzz',
  'planned',
  'start',
  'eviction',
  'interrupted',
  'partition',
] as const;
/** The guard's histories take longer, so they run only on request. */
export const allKinds: readonly [...typeof kinds, 'guard'] = [...kinds, 'guard'];
export type Kind = (typeof allKinds)[number];

/** Runs random histories until an invariant is violated. */
export function search(kind: Kind, options: Search): Promise<SearchResult> {
  if (kind === 'guard')
    return find(
      guardHistories,
      (history, _, withTrace) => runGuardHistory(history, undefined, withTrace),
      options,
    );
  if (kind === 'eviction') return find(evictionHistories, runEvictionHistory, options);
  if (kind === 'interrupted') return find(interruptedHistories, runInterruptedHistory, options);
  if (kind === 'partition') return find(partitionHistories, runInterruptedHistory, options);
  if (kind === 'planned') return find(plannedHistories, runPlannedHistory, options);
  if (kind === 'start') return find(startHistories, runStartHistory, options);
  return kind === 'sentinel'
    ? find(histories, runHistory, options)
    : find(fuzzHistories, runFuzzHistory, options);
}

async function find<T>(
  arbitrary: fc.Arbitrary<T>,
  runOne: (history: T, subject: Subject | undefined, withTrace?: boolean) => Promise<string[]>,
  { runs, seed, path, subject, shrink = true }: Search,
): Promise<SearchResult> {
  const property = fc.asyncProperty(arbitrary, async (history) => {
    await runOne(history, subject);
  });
  const only =
    path === undefined ? { numRuns: runs, endOnFailure: !shrink } : { path, numRuns: 1, endOnFailure: true };
  const details = await fc.check(property, { seed, ...only });
  if (!details.failed) return { numRuns: details.numRuns, failure: undefined };
  const error =
    details.errorInstance instanceof Error ? details.errorInstance : new Error('it failed without an error');
  const [history] = details.counterexample ?? [];
  const trace = history === undefined ? [] : await runOne(history, subject, true);
  return { numRuns: details.numRuns, failure: { error, path: details.counterexamplePath ?? '', trace } };
}
