const argument = /([^ \t\r\n"']*)(?:"((?:\\[^]|[^"\\])*)"|'((?:\\'|[^'])*)')?(?:[ \t\r\n]+|$)/y;
const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\u0007' };

/** Splits an inline command into arguments, with the quoting rules of Redis. Returns `undefined` for unbalanced quotes. */
export function splitInline(line: string): string[] | undefined {
  const args: string[] = [];
  for (argument.lastIndex = line.search(/[^ \t\r\n]|$/); argument.lastIndex < line.length;) {
    const match = argument.exec(line);
    if (!match) return undefined;
    const [, plain = '', double = '', single = ''] = match;
    args.push(plain + unescape(double) + single.replaceAll("\\'", "'"));
  }
  return args;
}

function unescape(text: string): string {
  return text.replaceAll(/\\(?:x([\da-fA-F]{2})|([^]))/g, (_, hex: string | undefined, char: string) =>
    hex === undefined ? (escapes[char] ?? char) : String.fromCodePoint(Number.parseInt(hex, 16)),
  );
}
