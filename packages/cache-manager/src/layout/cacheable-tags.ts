/**
 * Whether a key holds the state of Cacheable's tags. A missing version counter means version 0, and an entry without
 * recorded versions is never stale, so deleting such a key would make invalidated entries valid again.
 */
export function isTagState(key: string): boolean {
  return key.includes('--cacheable--tags--:');
}
