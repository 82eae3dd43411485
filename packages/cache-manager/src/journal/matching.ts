// Comparing one page of keys with 1,000 patterns can take seconds. So all stores share a time budget for each event-loop
// iteration, and the remaining comparisons continue in the next one.

import { clock } from '../clock.ts';

export type Matcher = (key: string) => boolean;

/** A promise only if the budget has run out. */
export type MatchResult = boolean | Promise<boolean>;

interface Search {
  readonly matchers: readonly Matcher[];
  readonly key: string;
  next: number;
}

const budgetMs = 5;
/** Reading the clock takes longer than most comparisons. */
const matchersPerStep = 8;

const deferred = new Map<Search, (isMatch: boolean) => void>();
let spentMs = 0;

export function matchesAny(matchers: readonly Matcher[], key: string): MatchResult {
  const search = { matchers, key, next: 0 };
  return advance(search) ?? new Promise((resolve) => deferred.set(search, resolve));
}

/** Returns `undefined` if the budget runs out first. */
function advance(search: Search): boolean | undefined {
  while (search.next < search.matchers.length) {
    if (spentMs >= budgetMs) return undefined;
    const start = clock.now();
    const step = search.matchers.slice(search.next, search.next + matchersPerStep);
    const isMatch = step.some((matches) => matches(search.key));
    search.next += step.length;
    spentMs += clock.now() - start;
    if (spentMs >= budgetMs) clock.setImmediate(resume);
    if (isMatch) return true;
  }
  return false;
}

function resume(): void {
  spentMs = 0;
  for (const [search, resolve] of deferred) {
    const isMatch = advance(search);
    if (isMatch === undefined) return;
    deferred.delete(search);
    resolve(isMatch);
  }
}
