import { validate } from '@switchmaster/core/internal';

const separator = '::';

/** The beginning of all keys of a namespace, as `@keyv/redis` has it, so that a warm cache survives the change. */
export function prefixOf(namespace: string): string {
  return `${namespace}${separator}`;
}

/**
 * @throws SwitchmasterError `INVALID_OPTION`. With the separator in it, the keys of one namespace would be among those
 * of another, and `clear()` would not know them apart.
 */
export function checkNamespace(namespace: unknown): string {
  const isOne = typeof namespace === 'string' && namespace !== '' && !namespace.includes(separator);
  if (isOne && !namespace.endsWith(':')) return namespace;
  throw validate.invalid(
    'namespace',
    "a text that is not empty, has no '::' in it and does not end in ':'",
    validate.show(namespace),
  );
}

/** A pattern of `SCAN` for the keys that begin with `prefix`. */
export function patternOf(prefix: string): string {
  return `${prefix.replaceAll(/[\\*?[\]^-]/g, String.raw`\$&`)}*`;
}
