const LF = 0x0a;
const mark = { error: 0x2d, array: 0x2a, push: 0x3e, null: 0x5f, minus: 0x2d } as const;

/**
 * The kind of a message of a server, by its first bytes.
 *
 * - `error`, `null`: always an answer.
 * - `push`: a message that RESP3 marks as one; `word` says what it is.
 * - `array`: an answer, or a message to a subscriber on RESP2.
 */
export type Beginning =
  | { readonly type: 'error' | 'null' | 'other' }
  | { readonly type: 'push' | 'array'; readonly word: string };

/** `undefined` if more bytes are needed. */
export function beginningOf(bytes: Buffer, from: number): Beginning | undefined {
  const type = bytes[from];
  if (type === mark.error) return { type: 'error' };
  if (type === mark.null) return { type: 'null' };
  if (type !== mark.array && type !== mark.push) return { type: 'other' };
  const next = bytes[from + 1];
  if (next === undefined) return undefined;
  if (next === mark.minus) return { type: 'null' };
  const word = firstWord(bytes, from);
  return word === undefined ? undefined : { type: type === mark.push ? 'push' : 'array', word };
}

const messages: ReadonlySet<string> = new Set(['message', 'pmessage', 'smessage']);

/** Whether it is a message to a subscriber. On RESP2 the answer to another command may look the same. */
export function isMessage(beginning: Beginning): boolean {
  if (beginning.type === 'push') return !beginning.word.endsWith('subscribe');
  return beginning.type === 'array' && messages.has(beginning.word);
}

/** A cursor is the longest first word that the proxy needs. */
const longestWord = '18446744073709551615'.length;

/** The first element of an array; empty if that element is not a short string. */
function firstWord(bytes: Buffer, from: number): string | undefined {
  const line = bytes.indexOf(LF, from) + 1;
  if (line === 0) return undefined;
  if (bytes[from + 1] === 0x30) return '';
  const start = bytes.indexOf(LF, line) + 1;
  if (start === 0) return bytes.length - line > 32 ? '' : undefined;
  if (bytes[line] !== 0x24) return '';
  const length = Number(bytes.toString('latin1', line + 1, start - 2));
  if (!(length >= 0 && length <= longestWord)) return '';
  return start + length + 2 > bytes.length ? undefined : bytes.toString('latin1', start, start + length);
}
