import { ProtocolError, type Reply } from './reply.ts';

export type BulkType = '$' | '=' | '!';
export type AggregateType = '*' | '~' | '%' | '>' | '|';
export type Type = '+' | '-' | ':' | ',' | '(' | '#' | '_' | BulkType | AggregateType;

const types = '+-:,(#_$=!*~%>|';

const COLON = 0x3a;

export function typeAt(bytes: Buffer, at: number): Type {
  const type = String.fromCharCode(bytes[at] as number);
  if (types.includes(type)) return type as Type;
  throw malformed(describeUnknownType(type), bytes, at, bytes.length);
}

function describeUnknownType(type: string): string {
  if (type === '\x15' || type === '\x16') return 'the server uses TLS, not plain RESP';
  if (type === '.' || type === ';') return 'streamed replies are unsupported';
  return 'unknown RESP type';
}

export function text(bytes: Buffer, from: number, to: number): string {
  const line = bytes.toString('utf8', from, to);
  if (line.includes('\r')) throw malformed('a line contains a stray CR', bytes, from, to);
  return line;
}

export function verbatim(bytes: Buffer, from: number, to: number): string {
  if (to - from < 4 || bytes[from + 3] !== COLON) {
    throw malformed('a verbatim string has no format', bytes, from, Math.min(from + 4, to));
  }
  return bytes.toString('utf8', from + 4, to);
}

export function integer(bytes: Buffer, from: number, to: number): number | bigint {
  const digits = bytes.toString('latin1', from, to);
  if (!/^[+-]?\d{1,19}$/.test(digits)) throw malformed('not an integer', bytes, from, to);
  const value = Number(digits);
  if (Number.isSafeInteger(value)) return value === 0 ? 0 : value;
  const exact = BigInt(digits);
  if (BigInt.asIntN(64, exact) !== exact) throw malformed('not a 64-bit integer', bytes, from, to);
  return exact;
}

export function double(bytes: Buffer, from: number, to: number): number {
  const digits = bytes.toString('latin1', from, to);
  if (/^[+-]?\d+(\.\d*)?(e[+-]?\d+)?$/i.test(digits)) return Number(digits);
  if (/^[+-]?nan$/i.test(digits)) return Number.NaN;
  if (/^[+-]?inf$/i.test(digits)) return digits.startsWith('-') ? -Infinity : Infinity;
  throw malformed('not a double', bytes, from, to);
}

export function bigNumber(bytes: Buffer, from: number, to: number): bigint {
  const digits = bytes.toString('latin1', from, to);
  if (!/^[+-]?\d+$/.test(digits)) throw malformed('not a big number', bytes, from, to);
  return BigInt(digits);
}

export function boolean(bytes: Buffer, from: number, to: number): boolean {
  const value = bytes.toString('latin1', from, to);
  if (value !== 't' && value !== 'f') throw malformed('not a boolean', bytes, from, to);
  return value === 't';
}

/** Parses a declared length. In RESP2, -1 means null. */
export function lengthOf(type: BulkType | AggregateType, bytes: Buffer, from: number, to: number): number {
  const digits = bytes.toString('latin1', from, to);
  if (/^\d{1,15}$/.test(digits)) return Number(digits);
  if (digits === '-1' && (type === '$' || type === '*')) return -1;
  if (digits === '?') throw new ProtocolError('streamed replies are unsupported');
  throw malformed('not a length', bytes, from - 1, to);
}

export function mapOf(items: readonly Reply[]): Map<Reply, Reply> {
  const map = new Map<Reply, Reply>();
  for (let i = 0; i < items.length; i += 2) map.set(items[i] as Reply, items[i + 1] as Reply);
  return map;
}

/** Quotes at most 16 bytes, because they may be user data. */
export function malformed(what: string, bytes: Buffer, from: number, to: number): ProtocolError {
  const excerpt = JSON.stringify(bytes.toString('latin1', from, Math.min(to, from + 16)));
  const printable = excerpt.replace(/[^ -~]/g, (char) => `\\x${char.charCodeAt(0).toString(16)}`);
  return new ProtocolError(`${what}: ${printable}${to > from + 16 ? '...' : ''}`);
}
