export const tagStatePrefix = '--cacheable--tags--:';

/**
 * Whether a key holds the state of Cacheable's tags. A missing version counter means version 0, and an entry without
 * recorded versions is never stale, so deleting such a key would make invalidated entries valid again. Despite its types,
 * Keyv passes on a key that is a number.
 */
export function isTagState(key: string | number): boolean {
  return String(key).includes(tagStatePrefix);
}

/** Whether a key holds the version counter of a tag. */
export function isTagCounter(key: string): boolean {
  return isTagState(key) && /--cacheable--tags--:(?:(?!:key:).)*:tag:/s.test(key);
}

/** The key of the entry whose tags `key` records, or `undefined` if it is no such record. */
export function entryOfRecord(key: string): string | undefined {
  if (!isTagState(key) || isTagCounter(key)) return undefined;
  const entry = key.replace(/--cacheable--tags--:.*?:key:/s, '');
  return entry === key ? undefined : entry;
}

/** A record that makes its entry stale, because no counter has this version. */
export const staleRecord: object = { tags: { '': -1 } };

/** The version in a stored counter, which is a Keyv entry or plain JSON. Returns `undefined` for any other format. */
export function versionOf(stored: string): number | undefined {
  const [, digits] = /^(?:\{"value":)?(\d+)(?:[,}]|$)/.exec(stored) ?? [];
  return digits === undefined ? undefined : Number(digits);
}

/** Removes the expiry from a counter's Keyv entry. Keyv enforces it even if the key has no TTL in Redis. */
export function withoutExpiry(counter: string): string {
  const [, version] = /^\{"value":(\d+),"expires":[^,]+\}$/.exec(counter) ?? [];
  return version === undefined ? counter : `{"value":${version}}`;
}
