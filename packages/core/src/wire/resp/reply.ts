/**
 * A decoded RESP2 or RESP3 reply. All string types become strings, sets become arrays, and all null types become
 * `null`. Big numbers and unsafe integers become `bigint`. An error reply is a {@link ReplyError} value, also inside an
 * aggregate.
 */
export type Reply = string | number | bigint | boolean | null | ReplyError | Reply[] | Map<Reply, Reply>;

/** A RESP3 push message, such as a pub/sub message. */
export interface Push {
  /** The first element, such as `message`, `subscribe` or `invalidate`. */
  readonly kind: string;
  /** The remaining elements. */
  readonly items: readonly Reply[];
}

/** An error reply from a server, such as `NOAUTH Authentication required.` */
export class ReplyError extends Error {
  override readonly name: string = 'ReplyError';
  /** The first word of the message, such as `ERR`, `NOAUTH` or `WRONGPASS`. */
  readonly code: string;

  constructor(message: string) {
    super(message);
    this.code = /^\S*/.exec(message)?.[0] ?? '';
  }
}

/** The bytes are not valid RESP, or a reply has an unexpected type. */
export class ProtocolError extends Error {
  override readonly name: string = 'ProtocolError';
}

/** A reply or one of its strings exceeds the decoder's limit. */
export class ReplyTooLargeError extends ProtocolError {}

/**
 * Converts a RESP3 map or a flat RESP2 array to a `Map`. Non-scalar values are skipped, so that fields added by newer
 * servers cause no errors.
 */
export function asMap(reply: Reply): Map<string, string> {
  const fields = new Map<string, string>();
  forEachEntry(reply, (value, field) => {
    if (isScalar(value)) fields.set(asString(field), String(value));
  });
  return fields;
}

export function asArray(reply: Reply): Reply[] {
  if (Array.isArray(reply)) return reply;
  throw wrongShape('an array', reply);
}

export function asString(reply: Reply): string {
  if (typeof reply === 'string') return reply;
  throw wrongShape('a string', reply);
}

function forEachEntry(reply: Reply, take: (value: Reply, field: Reply) => void): void {
  if (reply instanceof Map) return reply.forEach(take);
  if (!Array.isArray(reply) || reply.length % 2 !== 0) throw wrongShape('a map, or fields and values', reply);
  for (let i = 0; i < reply.length; i += 2) take(reply[i + 1] as Reply, reply[i] as Reply);
}

function isScalar(reply: Reply): reply is string | number | bigint | boolean {
  return typeof reply !== 'object';
}

function wrongShape(expected: string, reply: Reply): ProtocolError {
  const options = reply instanceof ReplyError ? { cause: reply } : undefined;
  return new ProtocolError(`expected ${expected} in the reply, got ${describe(reply)}`, options);
}

function describe(reply: Reply): string {
  if (reply === null) return 'null';
  if (reply instanceof ReplyError) return `the error ${reply.code}`;
  if (reply instanceof Map) return `a map of ${reply.size}`;
  if (Array.isArray(reply)) return `an array of ${reply.length}`;
  return `a ${typeof reply}`;
}
