/**
 * Whether one of Nest's shutdown hooks is the caller. Older versions of Nest skip the remaining hooks if one rejects. The
 * hook of `CacheModule` passes nothing to the store, so the stack trace is the only way to detect it.
 */
export function isInShutdownHook(): boolean {
  return /\b(?:onModuleDestroy|(?:before|on)ApplicationShutdown)\b/.test(new Error('Shutdown').stack ?? '');
}
