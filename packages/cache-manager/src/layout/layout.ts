import { prefixOf } from './keys.ts';
import { readEntry, writeEntry } from './keyv-text.ts';
import { revive } from './telejson.ts';

/** How keys and values look in Redis. The store itself only handles Keyv's texts. */
export interface Layout {
  /** The beginning of all keys. */
  prefixOf(namespace: string): string;
  /** Whether a key with this beginning belongs to the cache. `clear()` deletes no other. */
  owns(key: string): boolean;
  /**
   * Converts values that are not stored as Keyv's texts, in both directions. `expires` is on the scale of
   * `Date.now()`.
   */
  readonly values?: {
    pack(text: string): string;
    /** `undefined` if the text cannot be read. */
    unpack(stored: string, expires: number | undefined): string | undefined;
  };
}

export type LayoutName = 'keyv' | 'no-namespace' | 'json';

export const layouts: Readonly<Record<LayoutName, Layout>> = {
  keyv: { prefixOf, owns: () => true },
  'no-namespace': { prefixOf: () => '', owns: (key) => !key.includes(prefixOf('')) },
  json: { prefixOf: () => '', owns: () => true, values: { pack, unpack } },
};

function pack(text: string): string {
  const entry = readEntry(text) as { readonly value?: unknown } | undefined;
  return JSON.stringify(entry?.value ?? null);
}

function unpack(stored: string, expires: number | undefined): string | undefined {
  try {
    return writeEntry(revive(JSON.parse(stored)), expires);
  } catch {
    return undefined;
  }
}
