import { Keyv } from 'keyv';

/**
 * Only this instance's serializer is used. Its output differs from JSON for buffers and for strings that
 * start with a colon.
 */
const keyv = new Keyv();

/** Keyv tags buffers and bigints with a leading colon, and escapes a literal leading colon by doubling it. */
const mayHaveTags = /(?:^|[:,[])\s*":|\\u003a/i;

/**
 * Parses an entry written by Keyv 5 or 6. A reviver is several times slower than plain parsing, so it is used only if
 * needed.
 */
export function readEntry(text: string): unknown {
  return mayHaveTags.test(text) ? JSON.parse(text, untag) : JSON.parse(text);
}

function untag(_: string, value: unknown): unknown {
  if (typeof value !== 'string' || !value.startsWith(':')) return value;
  if (value.startsWith(':base64:')) return Buffer.from(value.slice(':base64:'.length), 'base64');
  if (value.startsWith(':bigint:')) return BigInt(value.slice(':bigint:'.length));
  return value.slice(1);
}

export function writeEntry(value: unknown, expires: number | undefined): string | undefined {
  return keyv.serialize?.({ value, expires }) as string | undefined;
}

/** An entry's expiry as a Unix time in milliseconds, or `Infinity`. `undefined` means that a custom format hides it. */
export function visibleExpiry(text: string): number | undefined {
  const [, expires] = /"expires":([\d.]+)\}$/.exec(text.slice(-40)) ?? [];
  if (expires !== undefined) return Number(expires);
  // Despite Keyv's types, a custom serializer can return a Buffer, which has no `startsWith()`.
  return /^\{("value":|\}$)/.test(text) ? Infinity : undefined;
}
