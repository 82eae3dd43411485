import { encodeBulk, ReplyError } from '../wire/resp.ts';

/** A status reply such as `+OK`. */
export class Status {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** The null that stands for a missing array in RESP2: `*-1`, and not `$-1`. */
export const nullArray: unique symbol = Symbol('null array');

/** A reply of a fake server. Strings become bulk strings, and a map becomes a flat array in RESP2. */
export type FakeReply =
  | string
  | number
  | null
  | typeof nullArray
  | Status
  | ReplyError
  | readonly FakeReply[]
  | ReadonlyMap<string, FakeReply>;

/** The RESP version. */
export type Protocol = 2 | 3;

export function encodeReply(reply: FakeReply, protocol: Protocol): string {
  if (typeof reply === 'string') return encodeBulk(reply);
  if (typeof reply === 'number') return `:${reply}\r\n`;
  if (reply instanceof Status) return `+${reply.text}\r\n`;
  if (reply instanceof ReplyError) return `-${reply.message}\r\n`;
  if (reply === null) return protocol === 3 ? '_\r\n' : '$-1\r\n';
  if (reply === nullArray) return protocol === 3 ? '_\r\n' : '*-1\r\n';
  if (isMap(reply)) return encodeMap(reply, protocol);
  return `*${reply.length}\r\n${reply.map((item) => encodeReply(item, protocol)).join('')}`;
}

/** Encodes an out-of-band message: a push in RESP3, an array in RESP2. */
export function encodePush(items: readonly FakeReply[], protocol: Protocol): string {
  const array = encodeReply(items, protocol);
  return protocol === 3 ? `>${array.slice(1)}` : array;
}

function encodeMap(map: ReadonlyMap<string, FakeReply>, protocol: Protocol): string {
  if (protocol === 2) return encodeReply([...map].flat(), protocol);
  const entries = [...map].map(([field, value]) => encodeBulk(field) + encodeReply(value, protocol));
  return `%${map.size}\r\n${entries.join('')}`;
}

function isMap(reply: object): reply is ReadonlyMap<string, FakeReply> {
  return reply instanceof Map;
}
