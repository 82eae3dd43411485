// Core's parsers throw on an error reply. The CLI continues without such a reply, so it gets an empty result here.

import { asMap, infoFields, type Reply } from '@switchmaster/core/internal/cli';

export { parseNumber as toNumber, toAddress } from '@switchmaster/core/internal/cli';

/** Field-value pairs, such as an entry of `SENTINEL REPLICAS` or the reply to `INFO` or `CONFIG GET`. */
export type Row = ReadonlyMap<string, string>;

/** Parses an array of alternating fields and values. Empty for any other reply, such as an error. */
export function toRow(reply: Reply): Row {
  return Array.isArray(reply) && reply.length % 2 === 0 ? asMap(reply) : new Map();
}

/** Parses an array of scalars. Any other element becomes an empty string. */
export function toStrings(reply: Reply): string[] {
  if (!Array.isArray(reply)) return [];
  return reply.map((one) => (one === null || typeof one === 'object' ? '' : String(one)));
}

export function toRows(reply: Reply): Row[] {
  return Array.isArray(reply) ? reply.map(toRow) : [];
}

/** Parses the `field:value` lines of `INFO`, including those with an empty value. */
export function parseInfo(reply: Reply): Row {
  return new Map(typeof reply === 'string' ? infoFields(reply) : []);
}

/** Parses `a=1,b=2`, the format of `slave0` and `master0` in `INFO`. */
export function parseFields(text: string): Row {
  const pairs = text.split(',').map((pair): [string, string] => {
    const at = pair.indexOf('=');
    return [pair.slice(0, at), pair.slice(at + 1)];
  });
  return new Map(pairs);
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
