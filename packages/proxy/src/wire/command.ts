const CR = 0x0d;
const LF = 0x0a;
const star = 0x2a;
const dollar = 0x24;
const zero = 0x30;
const nine = 0x39;

/** Returned by {@link endOfCommand} where bytes are missing. */
export const partial = -1;
/** Returned by {@link endOfCommand} where no command begins. The server says why, and closes the connection. */
export const nonsense = -2;

const mostWords = 2 ** 31 - 1;
const longestWord = 512 * 1024 * 1024;
const longestLine = 64 * 1024;

/** The position after the line that {@link numberAt} read last. Returning it would cost an object for each number. */
let end = 0;

/** Where the next command begins, after any blank lines. They have no answer. */
export function skipBlanks(bytes: Buffer, from: number): number {
  let at = from;
  while (at < bytes.length && (bytes[at] === CR || bytes[at] === LF)) at++;
  return at;
}

/** Where the command that begins at `from` ends, by the rules of a server. */
export function endOfCommand(bytes: Buffer, from: number): number {
  if (bytes[from] !== star) return endOfLine(bytes, from);
  const words = numberAt(bytes, from + 1, mostWords);
  if (words < 0) return words;
  let at = end;
  for (let left = words; left > 0; left--) {
    if (at >= bytes.length) return partial;
    if (bytes[at] !== dollar) return nonsense;
    const length = numberAt(bytes, at + 1, longestWord);
    if (length < 0) return length;
    at = end + length + 2;
  }
  return at > bytes.length ? partial : at;
}

/** The name of the command that begins at `from`, as it was written. Empty if it has none: a blank line has no answer. */
export function nameOf(bytes: Buffer, from: number): string {
  if (bytes[from] !== star)
    return /^\s*(\S*)/.exec(bytes.toString('latin1', from, endOfLine(bytes, from)))?.[1] ?? '';
  if (numberAt(bytes, from + 1, mostWords) === 0) return '';
  const length = numberAt(bytes, end + 1, longestWord);
  return nameAt(bytes, end, length);
}

/** Recent names, by a hash of their bytes. Comparing a name costs far less than making a string of it. */
const recentNames = Array.from({ length: 256 }, () => '');
const longestName = 32;

function nameAt(bytes: Buffer, from: number, length: number): string {
  if (length > longestName) return bytes.toString('latin1', from, from + length);
  let hash = 0;
  for (let at = 0; at < length; at++) hash = (hash * 31 + (bytes[from + at] ?? 0)) & 0xff;
  const recent = recentNames[hash] ?? '';
  let isSame = recent.length === length;
  for (let at = 0; isSame && at < length; at++) isSame = recent.charCodeAt(at) === bytes[from + at];
  return isSame ? recent : (recentNames[hash] = bytes.toString('latin1', from, from + length));
}

/** The words of a whole command, one character for each byte. None for an inline command with quotes. */
export function wordsOf(command: Buffer): readonly string[] {
  if (command[0] !== star) {
    const line = command.toString('latin1').trim();
    return /["']/.test(line) ? [] : line.split(/\s+/);
  }
  const words: string[] = [];
  for (let left = numberAt(command, 1, mostWords); left > 0; left--) {
    const length = numberAt(command, end + 1, longestWord);
    words.push(command.toString('latin1', end, end + length));
    end += length + 2;
  }
  return words;
}

/** The bytes that are sent for a command. */
export function encode(words: readonly string[]): Buffer {
  return Buffer.from(
    `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`,
    'latin1',
  );
}

function endOfLine(bytes: Buffer, from: number): number {
  const at = bytes.indexOf(LF, from);
  if (at === -1) return bytes.length - from > longestLine ? nonsense : partial;
  return at + 1;
}

/** The number in the line at `from`, or `partial`, or `nonsense`. */
function numberAt(bytes: Buffer, from: number, most: number): number {
  let number = 0;
  let at = from;
  for (; at < bytes.length; at++) {
    const byte = bytes[at] ?? 0;
    if (byte === CR) {
      end = at + 2;
      if (at === from) return nonsense;
      return end > bytes.length ? partial : number;
    }
    if (byte < zero || byte > nine) return nonsense;
    number = number * 10 + byte - zero;
    if (number > most) return nonsense;
  }
  return partial;
}
