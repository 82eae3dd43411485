/** The destination of an untrusted text. redis-cli and configuration files split words alike. */
export type QuoteTarget = 'shell' | 'redis-cli' | 'config' | 'terminal';

/**
 * Escapes an untrusted text. It becomes one word for a shell, redis-cli or a configuration file. In a terminal, it
 * cannot move or hide other text.
 */
export function quote(text: string, target: QuoteTarget): string {
  if (target === 'terminal') return text.replaceAll(invisible, codePoint);
  const isVisible = text.search(invisible) === -1;
  if (isVisible && plain[target].test(text)) return text;
  if (target === 'shell')
    return isVisible ? `'${text.replaceAll("'", String.raw`'\''`)}'` : `$'${escape(text, "'")}'`;
  return `"${escape(text, '"')}"`;
}

/** Escapes lines for a terminal as `quote()` does, but keeps our colours. */
export function printable(text: string): string {
  return text
    .split(colorOrNewline)
    .map((part, i) => (i % 2 === 1 ? part : quote(part, 'terminal')))
    .join('');
}

/** The same JSON, in characters that a terminal shows. */
export function printableJson(json: string): string {
  return json.replaceAll(invisible, (one) =>
    [...Array(one.length).keys()]
      .map((i) => String.raw`\u${one.charCodeAt(i).toString(16).padStart(4, '0')}`)
      .join(''),
  );
}

/** A name where a pattern is expected, as in `SENTINEL RESET`: it matches itself alone. Brackets survive a shell, too. */
export function escapeGlob(name: string): string {
  return name.replaceAll(/[*?[]/g, '[$&]').replaceAll('\\', String.raw`\\`);
}

/** Characters that a terminal obeys or hides: controls, line ends, direction marks and zero-width characters. */
const invisible =
  /[\p{Cc}\p{Zl}\p{Zp}\u{AD}\u{61C}\u{180E}\u{200B}\u{200E}\u{200F}\u{202A}-\u{202E}\u{2060}-\u{206F}\u{FEFF}\u{E0000}-\u{E007F}]/gu;

/** Line ends, and the colours of `picocolors`. */
const sequence = '\u001B';
const colorOrNewline = new RegExp(`(\n|${sequence}\\[(?:[012]|22|3\\d|90)m)`);

/** A word that needs no quotes. */
const plain = { shell: /^[\w.:/@%+,=-]+$/, 'redis-cli': /^[^\s"'\\]+$/, config: /^[^\s"'\\]+$/ };

function codePoint(character: string): string {
  const code = character.codePointAt(0) ?? 0;
  return code < 256 ? byte(code) : String.raw`\u{${code.toString(16)}}`;
}

/** Escaped bytes are the only spelling of invisible characters that both a shell and a server read. */
function escape(text: string, quotes: string): string {
  return text
    .replaceAll(/["'\\]/g, (one) => (one === quotes || one === '\\' ? `\\${one}` : one))
    .replaceAll(invisible, (one) => [...new TextEncoder().encode(one)].map(byte).join(''));
}

function byte(code: number): string {
  return String.raw`\x${code.toString(16).padStart(2, '0')}`;
}
