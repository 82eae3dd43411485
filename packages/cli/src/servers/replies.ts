import type { Reply, NodeAddress } from '@switchmaster/core';

/** Field-value pairs, such as an entry of `SENTINEL REPLICAS` or the reply to `INFO` or `CONFIG GET`. */
export type Row = ReadonlyMap<string, string>;

/** Parses an array of alternating fields and values. Empty for any other reply, such as an error. */
export function toRow(reply: Reply): Row {
  const row = new Map<string, string>();
  const strings = toStrings(reply);
  for (let i = 0; i + 1 < strings.length; i += 2) row.set(strings[i] ?? '', strings[i + 1] ?? '');
  return row;
}

/** Parses an array of scalars. Any other element becomes an empty string. */
export function toStrings(reply: Reply): string[] {
  if (!Array.isArray(reply)) return [];
  return reply.map((one) => (one === null || typeof one === 'object' ? '' : String(one)));
}

export function toRows(reply: Reply): Row[] {
  return Array.isArray(reply) ? reply.map(toRow) : [];
}

/** Parses the `field:value` lines of `INFO`. */
export function parseInfo(reply: Reply): Row {
  if (typeof reply !== 'string') return new Map();
  const lines = reply.split(/\r?\n/).filter((line) => line.includes(':') && !line.startsWith('#'));
  return new Map(lines.map((line) => [line.slice(0, line.indexOf(':')), line.slice(line.indexOf(':') + 1)]));
}

/** Parses `a=1,b=2`, the format of `slave0` and `master0` in `INFO`. */
export function parseFields(text: string): Row {
  const pairs = text.split(',').map((pair): [string, string] => {
    const at = pair.indexOf('=');
    return [pair.slice(0, at), pair.slice(at + 1)];
  });
  return new Map(pairs);
}

export function toAddress(host: string | undefined, port: string | undefined): NodeAddress | undefined {
  const number = Number(port);
  return host && Number.isInteger(number) && number > 0 && number < 65_536
    ? { host, port: number }
    : undefined;
}

/** Returns `undefined` if the field is missing or is not a number. */
export function toNumber(text: string | undefined): number | undefined {
  const number = text === undefined || text === '' ? Number.NaN : Number(text);
  return Number.isFinite(number) ? number : undefined;
}

/** The fields of `CLIENT LIST` that are used. A server can list 100,000 connections, with over 30 fields each. */
const clientFields = /(?:^| )(id|name|flags|cmd|user)=(\S*)/g;

/** Parses `CLIENT LIST` into one row per connection. */
export function clientRows(clients: Reply): Row[] {
  if (typeof clients !== 'string') return [];
  const lines = clients.split('\n').filter((line) => line !== '');
  return lines.map(
    (line) =>
      new Map(Array.from(line.matchAll(clientFields), ([, field = '', value = '']) => [field, value])),
  );
}
