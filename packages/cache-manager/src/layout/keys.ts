import { validate } from '@switchmaster/core/internal';

const separator = '::';

/** The key prefix of a namespace. It matches `@keyv/redis`, so an existing cache stays usable. */
export function prefixOf(namespace: string): string {
  return `${namespace}${separator}`;
}

/**
 * Rejects a namespace that contains the separator: its keys would overlap with another namespace, and `clear()` would
 * delete both.
 */
export function parseNamespace(namespace: unknown): string {
  const isValid = typeof namespace === 'string' && namespace !== '' && !namespace.includes(separator);
  if (isValid && !namespace.endsWith(':')) return namespace;
  throw validate.invalid(
    'namespace',
    "a non-empty string that does not contain '::' or end in ':'",
    validate.show(namespace),
  );
}

/** A `SCAN` pattern for the literal `prefix` followed by `glob`. */
export function patternOf(prefix: string, glob = '*'): string {
  return `${prefix.replaceAll(/[\\*?[\]^-]/g, String.raw`\$&`)}${glob}`;
}
