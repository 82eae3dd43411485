// The journal must know which keys a pending `deleteByPattern()` covers without asking Redis. So this matcher has to agree
// with `SCAN … MATCH`, which compares bytes and gives `/`, `.` and braces no meaning, unlike the glob libraries for paths.

type Token = '*' | ((byte: string) => boolean);

/** An escaped byte, a character class whose `]` may be missing, or any other byte. */
const tokenSyntax = /\\.|\[(\^?)((?:\\.|[^\]]-.|[^\]])*)\]?|./gs;
const classMemberSyntax = /\\(.)|(.)-(.)|./gs;

/** Returns a function that tests a key against a Redis glob pattern. */
export function compileGlob(glob: string): (key: string) => boolean {
  // Parsed on first use, because a failover can add 1,000 patterns at once.
  let tokens: readonly Token[] | undefined;
  const [literalStart = ''] = glob.split(/[\\*?[]/, 1);
  return (key) => {
    if (!key.startsWith(literalStart)) return false;
    tokens ??= [...bytesOf(glob).matchAll(tokenSyntax)].map(parseToken);
    return matches(tokens, bytesOf(key));
  };
}

function parseToken([text, negation, members]: RegExpMatchArray): Token {
  if (text === '*') return '*';
  if (text === '?') return () => true;
  const literal = text.at(-1);
  if (members === undefined) return (byte) => byte === literal;
  const ranges = [...members.matchAll(classMemberSyntax)].map(([member, escaped, from, to]) =>
    [from ?? escaped ?? member, to ?? escaped ?? member].toSorted(),
  );
  return (byte) => ranges.some(([low = '', high = '']) => low <= byte && byte <= high) !== (negation === '^');
}

/** After a mismatch, only the latest `*` takes another byte. A regular expression could take exponential time. */
function matches(tokens: readonly Token[], bytes: string): boolean {
  let afterStar: { readonly next: number; at: number } | undefined;
  let next = 0;
  for (let at = 0; at < bytes.length;) {
    const token = tokens[next++];
    if (token === '*') afterStar = { next, at };
    else if (token?.(bytes.charAt(at))) at++;
    else if (afterStar) [next, at] = [afterStar.next, ++afterStar.at];
    else return false;
  }
  return tokens.slice(next).every((token) => token === '*');
}

/** One character for each byte of the UTF-8 encoding. */
function bytesOf(text: string): string {
  return Buffer.byteLength(text) === text.length ? text : Buffer.from(text).toString('latin1');
}
