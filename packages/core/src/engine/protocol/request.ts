import { commandInfo, type CommandInfo } from '../../commands/table.ts';
import { splitInline } from './inline.ts';

/** Command arguments, decoded as Latin-1 so that binary data is preserved. */
export type Args = readonly string[];

/** One command, as a range of the bytes that the client wrote. */
export interface Request {
  readonly command: CommandInfo;
  readonly source: Buffer;
  readonly from: number;
  readonly to: number;
  /** Whether the request must be sent to the master even if it is a read. */
  masterOnly: boolean;
  /** Set when the request was requeued because the connection on which it was sent has ended. */
  retry: Retry | undefined;
}

export interface Retry {
  readonly firstSentAt: number;
  /** How many times the request was resent although it may already have run. */
  readonly attempts?: number | undefined;
  /**
   * The server that last rejected the request, for example with `READONLY`. If the same server rejects it again, the
   * client receives the error.
   */
  readonly refusedBy?: string | undefined;
  /** If set, the request is not resent. The client receives this reply after the replies to all earlier requests. */
  readonly reply?: Buffer | undefined;
}

/** Returned by {@link parseRequest} if the command is incomplete. */
export interface Incomplete {
  /** The command has at least this many bytes. */
  readonly minLength: number;
}

const CR = 0x0d;
const LF = 0x0a;
const star = 0x2a;
const dollar = 0x24;
const zero = 0x30;

/** The protocol limits of Redis. */
const maxArgs = 2 ** 31 - 1;
const maxArgLength = 512 * 1024 * 1024;
const maxLineLength = 64 * 1024;

const maxNameLength = 64;
const shortestArg = '$0\r\n\r\n'.length;
const truncated = -1;
const malformed = -2;
const invalid: CommandInfo = { name: '', effect: 'other', kind: 'invalid', isBlocking: false, isKnown: true };

/** Parses the RESP or inline command at offset `from`, as Redis does. A blank line or empty array has the name `''`. */
export function parseRequest(source: Buffer, from: number): Request | Incomplete {
  if (source[from] !== star) return parseInline(source, from);
  const count = numberAt(source, from + 1, maxArgs);
  if (count < 0) return invalidOrIncomplete(count, source, from);
  let at = lineEnd(source, from);
  let name = '';
  for (let index = 0; index < count; index++) {
    if (at >= source.length) return { minLength: at - from + (count - index) * shortestArg };
    const length = source[at] === dollar ? numberAt(source, at + 1, maxArgLength) : malformed;
    if (length < 0) return invalidOrIncomplete(length, source, from);
    at = lineEnd(source, at);
    if (index === 0) name = source.toString('latin1', at, at + Math.min(length, maxNameLength));
    at += length + 2;
  }
  return at > source.length ? { minLength: at - from } : requestAt(commandInfo(name), source, from, at);
}

/** Returns the rest of `source` as one invalid request. Used after a protocol error. */
export function invalidRequest(source: Buffer, from: number): Request {
  return requestAt(invalid, source, from, source.length);
}

/** Whether the server ignores the request and sends no reply. */
export function isBlank(request: Request): boolean {
  const { command } = request;
  if (command.name !== '' || command.kind === 'invalid') return false;
  return argsOf(request, 1).length === 0;
}

/** The first `limit` arguments, including the name. */
export function argsOf({ source, from, to }: Request, limit: number = Infinity): Args {
  if (source[from] !== star) return splitInline(source.toString('latin1', from, to))?.slice(0, limit) ?? [];
  const args: string[] = [];
  for (let at = lineEnd(source, from); at < to && args.length < limit;) {
    const start = lineEnd(source, at);
    const end = start + numberAt(source, at + 1, maxArgLength);
    args.push(source.toString('latin1', start, end));
    at = end + 2;
  }
  return args;
}

export function createRequest(args: Args): Request {
  const text = `*${args.length}\r\n${args.map((arg) => `$${arg.length}\r\n${arg}\r\n`).join('')}`;
  return requestAt(commandInfo(args[0] ?? ''), Buffer.from(text, 'latin1'), 0, text.length);
}

/** A copy that does not keep the client's whole chunk in memory. */
export function detach({ command, source, from, to }: Request): Request {
  return requestAt(command, Buffer.from(source.subarray(from, to)), 0, to - from);
}

function requestAt(command: CommandInfo, source: Buffer, from: number, to: number): Request {
  return { command, source, from, to, masterOnly: false, retry: undefined };
}

function parseInline(source: Buffer, from: number): Request | Incomplete {
  const end = source.indexOf(LF, from);
  if (end === -1)
    return invalidOrIncomplete(source.length - from > maxLineLength ? malformed : truncated, source, from);
  const args = end - from <= maxLineLength && splitInline(source.toString('latin1', from, end));
  return args ? requestAt(commandInfo(args[0] ?? ''), source, from, end + 1) : invalidRequest(source, from);
}

function invalidOrIncomplete(code: number, source: Buffer, from: number): Request | Incomplete {
  return code === malformed ? invalidRequest(source, from) : { minLength: source.length - from + 1 };
}

/**
 * Parses the decimal number before the next CRLF. Returns the negative constant `truncated` or `malformed` on failure.
 */
function numberAt(source: Buffer, from: number, max: number): number {
  let number = 0;
  for (let at = from; at < source.length; at++) {
    const byte = source[at] ?? 0;
    if (byte === CR) return at === from ? malformed : at + 1 < source.length ? number : truncated;
    // A server rejects leading zeros, which also bounds the length of the line.
    if (byte < zero || byte > zero + 9 || (number === 0 && at > from)) return malformed;
    number = number * 10 + byte - zero;
    if (number > max) return malformed;
  }
  return truncated;
}

/** The position after a line that {@link numberAt} has accepted. */
function lineEnd(source: Buffer, from: number): number {
  let at = from;
  while (source[at] !== CR) at++;
  return at + 2;
}
