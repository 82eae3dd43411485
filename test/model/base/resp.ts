/* Encodes what the simulated servers and clients send. All text is ASCII. */

export type Value = number | string | readonly Value[];
export type Fields = Readonly<Record<string, number | string | undefined>>;

export function encode(value: Value): string {
  if (typeof value === 'number') return `:${value}\r\n`;
  if (typeof value === 'string') return `$${value.length}\r\n${value}\r\n`;
  return encodeArray(value.map(encode));
}

export function encodeArray(encoded: readonly string[]): string {
  return `*${encoded.length}\r\n${encoded.join('')}`;
}

export function encodePush(items: readonly Value[], isResp3: boolean): string {
  return isResp3 ? `>${encode(items).slice(1)}` : encode(items);
}

/** Leaves out the fields that are `undefined`. */
export function encodeMap(fields: Fields, isResp3: boolean): string {
  let [text, count] = ['', 0];
  for (const name in fields) {
    if (fields[name] === undefined) continue;
    text += encode(name) + encode(`${fields[name]}`);
    count++;
  }
  return (isResp3 ? `%${count}\r\n` : `*${2 * count}\r\n`) + text;
}

export function encodeInfo(fields: Fields): string {
  let text = '# Section\r\n';
  for (const name in fields) if (fields[name] !== undefined) text += `${name}:${fields[name]}\r\n`;
  return encode(text);
}

/** Shortens encoded text for a trace. */
export function abridge(text: string): string {
  return text
    .replaceAll(/[$*%>]\d+\r\n/g, '')
    .replaceAll(/[\r\n]+/g, ' ')
    .slice(0, 700);
}
