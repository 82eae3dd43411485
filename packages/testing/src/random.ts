/** A seeded pseudo-random number generator. */
export interface Random {
  /** An integer from 0 to `limit - 1`. */
  readonly below: (limit: number) => number;
  /** One of the items. */
  readonly pick: <T>(all: readonly [T, ...T[]]) => T;
  /** An array of `min` to `max` items from `make`. */
  readonly array: <T>(min: number, max: number, make: () => T) => T[];
}

/** Creates a generator that uses the Mulberry32 algorithm. */
export function seededRandom(seed: number): Random {
  let state = seed >>> 0;
  const next = (): number => {
    state = (state + 0x6d2b79f5) >>> 0;
    let t = Math.imul(state ^ (state >>> 15), 1 | state);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 2 ** 32;
  };
  const below = (limit: number): number => Math.floor(next() * limit);
  return {
    below,
    pick: (all) => all[below(all.length)] ?? all[0],
    array: (min, max, make) => Array.from({ length: min + below(max - min + 1) }, make),
  };
}
