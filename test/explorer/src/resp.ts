export type Args = readonly string[];

/** A parsed message. The nulls of RESP2 are `false`, so that a reply shows its protocol. */
export type Value = string | number | null | false | { readonly error: string } | readonly Value[];

export function isList(value: unknown): value is readonly Value[] {
  return Array.isArray(value);
}

export function errorOf(value: Value | undefined): string | undefined {
  return value && typeof value === 'object' && !isList(value) ? value.error : undefined;
}

export function bulk(text: string): string {
  return `$${text.length}\r\n${text}\r\n`;
}

export function encode(args: Args): string {
  return `*${args.length}\r\n${args.map(bulk).join('')}`;
}

/** Returns a function that takes chunks, and calls `onMessage` for each complete message. */
export function reader(onMessage: (value: Value, text: string) => void): (chunk: Buffer) => void {
  let rest = '';
  return (chunk) => {
    rest += chunk.toString('latin1');
    for (let message = parse(rest, 0); message; message = parse(rest, 0)) {
      const text = rest.slice(0, message.end);
      rest = rest.slice(message.end);
      onMessage(message.value, text);
    }
  };
}

interface Parsed {
  readonly value: Value;
  readonly end: number;
}

function parse(text: string, from: number): Parsed | undefined {
  const lineEnd = text.indexOf('\r\n', from);
  if (lineEnd === -1) return undefined;
  const line = text.slice(from + 1, lineEnd);
  const end = lineEnd + 2;
  switch (text.charAt(from)) {
    case '$':
    case '=':
      return parseString(text, end, Number(line));
    case '*':
    case '>':
    case '~':
      return parseList(text, end, Number(line));
    case '%':
      return parseList(text, end, 2 * Number(line));
    case '-':
      return { value: { error: line }, end };
    case '_':
      return { value: null, end };
    case ':':
      return { value: Number(line), end };
    default:
      return { value: line, end };
  }
}

function parseString(text: string, from: number, length: number): Parsed | undefined {
  if (length === -1) return { value: false, end: from };
  const end = from + length + 2;
  return end > text.length ? undefined : { value: text.slice(from, end - 2), end };
}

function parseList(text: string, from: number, length: number): Parsed | undefined {
  if (length === -1) return { value: false, end: from };
  const value: Value[] = [];
  let end = from;
  while (value.length < length) {
    const item = parse(text, end);
    if (!item) return undefined;
    value.push(item.value);
    end = item.end;
  }
  return { value, end };
}
