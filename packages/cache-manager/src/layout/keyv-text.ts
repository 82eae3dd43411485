import { Keyv } from 'keyv';

/** Used for its way to write values: buffers and some texts differ from JSON. */
const keyv = new Keyv();

/** Keyv marks buffers by a colon at the start of a string, and doubles a colon that stands there already. */
const mayBeMarked = /(?:^|[:,[])\s*":|\\u003a/i;

/** Reads an entry as Keyv does. Keyv calls a function for each member, which takes several times as long as plain JSON. */
export function readEntry(text: string): unknown {
  return mayBeMarked.test(text) ? keyv.deserialize?.(text) : JSON.parse(text);
}

export function writeEntry(value: unknown, expires: number | undefined): string | undefined {
  return keyv.serialize?.({ value, expires }) as string | undefined;
}
