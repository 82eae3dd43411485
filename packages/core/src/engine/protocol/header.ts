import { classifyServerError } from '../../commands/server-errors.ts';

const LF = 0x0a;
const marker = { error: 0x2d, array: 0x2a, push: 0x3e, null: 0x5f, simple: 0x2b, bulk: 0x24 } as const;

/**
 * The type of a server message, parsed from its first bytes. `text` is the error message, or the first element of an
 * array or push. `refusal` is the reply to a transaction whose scripts the server has refused.
 */
export interface Header {
  readonly type: 'error' | 'refusal' | 'null' | 'array' | 'push' | 'monitor' | 'other';
  readonly text: string;
}

export const other: Header = { type: 'other', text: '' };
const nil: Header = { type: 'null', text: '' };
const array: Header = { type: 'array', text: '' };
const monitor: Header = { type: 'monitor', text: '' };

/** The length of `punsubscribe`, the longest Pub/Sub message type. */
const maxElementLength = 12;

/**
 * Parses the header at `from`, or returns `undefined` if more bytes are needed. The first element of an array is read
 * only if `isSubscriber` is true.
 */
export function parseHeader(bytes: Buffer, from: number, isSubscriber: boolean): Header | undefined {
  const type = bytes[from];
  const next = bytes[from + 1];
  if (next === undefined) return undefined;
  if (type === marker.error) return errorAt(bytes, from);
  if (type === marker.null || (type === marker.array && next === marker.error)) return nil;
  // A line of MONITOR begins with a timestamp.
  if (type === marker.simple && next >= 0x30 && next <= 0x39) return monitor;
  if (type !== marker.push && type !== marker.array) return other;
  if (type === marker.array && !isSubscriber) return array;
  const text = firstElement(bytes, from);
  return text === undefined ? undefined : { type: type === marker.push ? 'push' : 'array', text };
}

/**
 * Like {@link parseHeader}, for the `EXEC` of a transaction that has only scripts. A server refuses a script only when it
 * writes. If that is the first, none has written. A later element proves nothing, because a script can return any error.
 */
export function parseScriptsHeader(bytes: Buffer, from: number): Header | undefined {
  const header = parseHeader(bytes, from, false);
  if (header?.type !== 'array') return header;
  const element = bytes.indexOf(LF, from) + 1;
  if (element === 0 || element === bytes.length) return undefined;
  if (bytes[element] !== marker.error) return header;
  const text = errorAt(bytes, element)?.text;
  if (text === undefined) return undefined;
  return classifyServerError(text) ? { type: 'refusal', text } : header;
}

function errorAt(bytes: Buffer, from: number): Header | undefined {
  const end = bytes.indexOf(LF, from);
  return end === -1 ? undefined : { type: 'error', text: bytes.toString('latin1', from + 1, end - 1) };
}

function firstElement(bytes: Buffer, from: number): string | undefined {
  const line = bytes.indexOf(LF, from) + 1;
  if (line === 0) return undefined;
  if (bytes[from + 1] === 0x30) return '';
  const start = bytes.indexOf(LF, line) + 1;
  if (start === 0) return bytes.length - line > 32 ? '' : undefined;
  if (bytes[line] !== marker.bulk) return '';
  const length = Number(bytes.toString('latin1', line + 1, start - 2));
  if (!(length >= 0 && length <= maxElementLength)) return '';
  return start + length > bytes.length ? undefined : bytes.toString('latin1', start, start + length);
}
