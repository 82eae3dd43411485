import { isTagState } from '../layout/cacheable-tags.ts';
import { compileGlob } from '../layout/glob.ts';
import { patternOf } from '../layout/keys.ts';
import type { KeyFilter } from './key-filter.ts';

/** Stale keys that must be found with `SCAN`: those under `prefix` that match `glob` or `filter`, or all if it has neither. */
export interface StaleRange {
  readonly prefix: string;
  readonly glob?: string | undefined;
  readonly filter?: KeyFilter | undefined;
  /** The journal's mark at its start, if the application called it. */
  readonly start?: number | undefined;
  /** Whether a key has been written since then, and must not be deleted. */
  readonly keeps?: (key: string) => boolean;
}

/** A filter has the same ID as its whole namespace, so that the journal merges the two. */
export function idOf({ prefix, glob = '*' }: StaleRange): string {
  return JSON.stringify([prefix, glob]);
}

export function rangeOf(id: string): StaleRange {
  const [prefix, glob] = JSON.parse(id) as [string, string];
  return { prefix, glob };
}

export function matcherOf(range: StaleRange): (key: string) => boolean {
  const { keeps } = range;
  const includes = keysOf(range);
  return keeps ? (key) => includes(key) && !keeps(key) : includes;
}

/** The state of a tag is deleted only with its whole namespace, because the remaining entries depend on it. */
function keysOf({ prefix, glob = '*', filter }: StaleRange): (key: string) => boolean {
  if (filter) return (key) => key.startsWith(prefix) && filter.matches(key) && !isTagState(key);
  if (glob === '*') return (key) => key.startsWith(prefix);
  const matches = compileGlob(patternOf(prefix, glob));
  return (key) => matches(key) && !isTagState(key);
}
