/** Where an untrusted string is used. redis-cli and config files split arguments the same way. */
export type QuoteTarget = 'shell' | 'redis-cli' | 'config' | 'terminal';

/**
 * Escapes an untrusted string. For a shell, redis-cli or a config file it becomes a single argument. In a terminal, it
 * cannot move the cursor or hide text.
 */
export function quote(text: string, target: QuoteTarget): string {
  if (target === 'terminal') return text.replaceAll(invisible, codePoint);
  const isVisible = text.search(invisible) === -1;
  if (isVisible && plain[target].test(text)) return text;
  if (target === 'shell')
    return isVisible ? `'${text.replaceAll("'", String.raw`'\''`)}'` : `$'${escape(text, "'")}'`;
  return `"${escape(text, '"')}"`;
}

/** Escapes text for a terminal as `quote()` does, but keeps newlines and color codes. */
export function printable(text: string): string {
  return text
    .split(colorOrNewline)
    .map((part, i) => (i % 2 === 1 ? part : quote(part, 'terminal')))
    .join('');
}

/** Escapes invisible characters in JSON, without changing its value. */
export function printableJson(json: string): string {
  return json.replaceAll(invisible, (one) =>
    [...Array(one.length).keys()]
      .map((i) => String.raw`\u${one.charCodeAt(i).toString(16).padStart(4, '0')}`)
      .join(''),
  );
}

/**
 * Escapes a name for a command that takes a glob, such as `SENTINEL RESET`. It uses brackets, because a shell would
 * remove backslashes.
 */
export function escapeGlob(name: string): string {
  return name.replaceAll(/[*?[]/g, '[$&]').replaceAll('\\', String.raw`\\`);
}

/**
 * Characters that a terminal interprets or hides: controls, line separators, direction marks and zero-width
 * characters.
 */
const invisible =
  /[\p{Cc}\p{Zl}\p{Zp}\u{AD}\u{61C}\u{180E}\u{200B}\u{200E}\u{200F}\u{202A}-\u{202E}\u{2060}-\u{206F}\u{FEFF}\u{E0000}-\u{E007F}]/gu;

/** Newlines, and the color codes of `styleText()`. */
const escapeCharacter = '\u001B';
const colorOrNewline = new RegExp(`(\n|${escapeCharacter}\\[(?:[012]|22|3\\d|90)m)`);

/** Strings that need no quotes. */
const plain = { shell: /^[\w.:/@%+,=-]+$/, 'redis-cli': /^[^\s"'\\]+$/, config: /^[^\s"'\\]+$/ };

function codePoint(character: string): string {
  const code = character.codePointAt(0) ?? 0;
  return code < 256 ? byte(code) : String.raw`\u{${code.toString(16)}}`;
}

/** `\xNN` is the only escape for invisible characters that both shells and Redis understand. */
function escape(text: string, quotes: string): string {
  return text
    .replaceAll(/["'\\]/g, (one) => (one === quotes || one === '\\' ? `\\${one}` : one))
    .replaceAll(invisible, (one) => [...new TextEncoder().encode(one)].map(byte).join(''));
}

function byte(code: number): string {
  return String.raw`\x${code.toString(16).padStart(2, '0')}`;
}
