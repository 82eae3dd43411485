import type { Cache } from 'cache-manager';

export const callNames = ['get', 'set', 'wrap', 'mget', 'mset', 'mdel', 'clear'] as const;

export type CallName = (typeof callNames)[number];

interface Entry {
  readonly key: string;
  readonly value: unknown;
}

interface Call {
  /** Resolves with the values that it has read, if any. */
  readonly run: (cache: Cache, entries: Entry[], keys: string[]) => Promise<unknown>;
  readonly effect: 'reads' | 'stores' | 'deletes';
}

/** A call for a single key is made for all keys at once. Every read hits. */
export const calls: Readonly<Record<CallName, Call>> = {
  get: { effect: 'reads', run: (cache, _, keys) => Promise.all(keys.map((key) => cache.get(key))) },
  set: {
    effect: 'stores',
    run: (cache, entries) => Promise.all(entries.map(({ key, value }) => cache.set(key, value))),
  },
  wrap: {
    effect: 'reads',
    run: (cache, _, keys) => Promise.all(keys.map((key) => cache.wrap(key, () => 'missed'))),
  },
  mget: { effect: 'reads', run: (cache, _, keys) => cache.mget(keys) },
  mset: { effect: 'stores', run: (cache, entries) => cache.mset(entries) },
  mdel: { effect: 'deletes', run: (cache, _, keys) => cache.mdel(keys) },
  clear: { effect: 'deletes', run: (cache) => cache.clear() },
};
