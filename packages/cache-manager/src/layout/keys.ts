import { validate } from '@switchmaster/core/internal';

export const defaultSeparator = '::';

/** The key prefix of a namespace. It matches `@keyv/redis`, so an existing cache stays usable. */
export function prefixOf(namespace: string, separator: string = defaultSeparator): string {
  return `${namespace}${separator}`;
}

/**
 * Rejects a namespace that contains `::`: its keys would overlap with another namespace, and `clear()` would
 * delete both. With another separator, the application's existing namespace is accepted as it is.
 */
export function parseNamespace(namespace: unknown, separator: string = defaultSeparator): string {
  if (separator !== defaultSeparator && typeof namespace === 'string' && namespace !== '') return namespace;
  const isValid = typeof namespace === 'string' && namespace !== '' && !namespace.includes(defaultSeparator);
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
