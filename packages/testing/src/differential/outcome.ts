import { isDeepStrictEqual } from 'node:util';

/** What came of a command: an answer, or an error. */
export type Outcome = { readonly reply: unknown } | { readonly error: string };

/** The answer of a transaction that was not run because a watched key has changed. */
export const watchAborted = 'refused: a watched key has changed';

/** The result of comparing two outcomes. `doubt`: an honest error, which leaves open whether the command was run. */
export type Comparison = 'same' | 'doubt' | 'wrong';

/** Waits for an answer, and makes it comparable: clients give objects of their own, bytes and numbers of several kinds. */
export async function outcomeOf(promise: Promise<unknown>): Promise<Outcome> {
  try {
    return { reply: normalize(await promise) };
  } catch (error) {
    return { error: error instanceof Error ? error.message : String(error) };
  }
}

/** @param mayAbort whether a transaction may be refused, since its client watches a key. */
export function compare(plain: Outcome, subject: Outcome, mayAbort: boolean = false): Comparison {
  if ('error' in subject) {
    if ('error' in plain && plain.error === subject.error) return 'same';
    return subject.error === watchAborted && !mayAbort ? 'wrong' : 'doubt';
  }
  if ('error' in plain) return 'wrong';
  return isDeepStrictEqual(plain.reply, subject.reply) ? 'same' : 'wrong';
}

const streamId = /^\d{13}-\d+$/;

function normalize(value: unknown): unknown {
  if (value === undefined) return null;
  if (value instanceof Error) return { error: value.message };
  if (typeof value === 'bigint') return Number(value);
  if (value instanceof Uint8Array) return normalize(Buffer.from(value).toString());
  if (typeof value === 'string') return value.replace(streamId, 'an id of the time');
  if (Array.isArray(value)) return value.map(normalize);
  if (value instanceof Map) return [...value].map(([key, one]) => [normalize(key), normalize(one)]);
  if (value instanceof Set) return [...value].map(normalize);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, normalize(one)]));
}
