import { prefixOf } from './keys.ts';
import { readEntry, writeEntry } from './keyv-entry.ts';
import { revive } from './telejson.ts';

/** How keys and values are stored in Redis. The rest of the store sees only serialized Keyv entries. */
export interface Layout {
  prefixOf(namespace: string): string;
  /** Whether a key with the right prefix belongs to the cache. `clear()` deletes only such keys. */
  owns(key: string): boolean;
  /** Converts between Keyv entries and the stored format, if they differ. `expires` is a Unix time in milliseconds. */
  readonly values?: {
    pack(text: string): string;
    /** Returns `undefined` if `stored` cannot be parsed. */
    unpack(stored: string, expires: number | undefined): string | undefined;
  };
}

/** The values of the `layout` option. */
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
