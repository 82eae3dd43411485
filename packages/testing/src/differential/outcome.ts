import { isDeepStrictEqual } from 'node:util';

/** The result of a command: a reply or an error. */
export type Outcome = { readonly reply: unknown } | { readonly error: string };

/** The outcome of a transaction that was aborted because a watched key changed. */
export const watchAborted = 'aborted: a watched key changed';

/**
 * The result of comparing two outcomes. `unknown`: the client under test (the subject) got an error, so the
 * command may or may not have run.
 */
export type Comparison = 'same' | 'unknown' | 'wrong';

/** Awaits a reply and normalizes it, because clients use different types for bytes, numbers, maps and sets. */
export async function outcomeOf(promise: Promise<unknown>): Promise<Outcome> {
  try {
    return { reply: normalize(await promise) };
  } catch (error) {
    return { error: error instanceof Error ? error.message : String(error) };
  }
}

/** @param mayAbort Whether the client watches a key, so that its transaction may be aborted. */
export function compare(plain: Outcome, subject: Outcome, mayAbort: boolean = false): Comparison {
  if ('error' in subject) {
    if ('error' in plain && plain.error === subject.error) return 'same';
    return subject.error === watchAborted && !mayAbort ? 'wrong' : 'unknown';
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
  if (typeof value === 'string') return value.replace(streamId, '<stream id>');
  if (Array.isArray(value)) return value.map(normalize);
  if (value instanceof Map) return [...value].map(([key, one]) => [normalize(key), normalize(one)]);
  if (value instanceof Set) return [...value].map(normalize);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, normalize(one)]));
}
