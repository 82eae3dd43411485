import type { NodeAddress } from '../../address.ts';
import { commandInfo, type CommandInfo } from '../../commands/table.ts';
import { commandNamed } from './command-name.ts';
import { splitInline } from './inline.ts';

/** Command arguments, decoded as Latin-1 so that binary data is preserved. */
export type Args = readonly string[];

/** One command, as a range of the bytes that the client wrote. */
export interface Request {
  /** A command that is not known may be replaced with its description while the request is queued. */
  command: CommandInfo;
  readonly source: Buffer;
  readonly from: number;
  readonly to: number;
  /** The bytes after `to`, if the command is so large that it is not copied into one buffer. */
  readonly tail: readonly Buffer[] | undefined;
  readonly size: number;
  /** Whether the request must be sent to the master even if it is a read. */
  masterOnly: boolean;
  /** When the timeout of a blocking command began to run, if that was before it is sent. */
  timeoutFrom: number | undefined;
  /** Set if the request was sent on an earlier connection. */
  retry: Retry | undefined;
  /** Set if the request stands in for a command that was withdrawn. The client receives this reply. */
  readonly localReply?: Buffer;
}

export interface Retry {
  /** How many of the earlier attempts may have run. */
  readonly attempts: number;
  /** How many connections in a row have broken before the reply. */
  readonly losses?: number | undefined;
  /** Who has refused the last attempts. If that goes on, the client receives the error. */
  readonly refusals: { readonly by: string; readonly count: number } | undefined;
  /** An attempt has run on a replaced master. This server is known to lack it, but any other may have it. */
  readonly absentOn: NodeAddress | undefined;
  /** A write that the client sent after it has run, or may have run, in the meantime. */
  readonly isOvertaken?: boolean | undefined;
  /** If set, the request is not resent. The client receives this reply after the replies to all earlier requests. */
  readonly reply: Buffer | undefined;
  /** If set, the client receives this in place of an error reply to the resend. */
  readonly replacesError?: Buffer | undefined;
}

/** How far the arguments of a command have been scanned. */
export interface Scan {
  /** The offset of the next argument. It is past the end of the buffer if a value is incomplete. */
  readonly at: number;
  readonly argsLeft: number;
  readonly isMalformed: boolean;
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
/** The two header lines and the name of a command fit into this many bytes. */
const headLength = 32 + maxNameLength;
const truncated = -1;
const malformed = -2;
const invalid: CommandInfo = {
  name: '',
  effect: 'other',
  kind: 'invalid',
  readsData: false,
  isBlocking: false,
  isKnown: true,
};

/**
 * Parses the RESP or inline command at offset `from`, as Redis does. A blank line or empty array has the name `''`.
 * Returns a {@link Scan} if arguments are missing, and `undefined` if even the first line is incomplete.
 */
export function parseRequest(source: Buffer, from: number): Request | Scan | undefined {
  if (source[from] !== star) return parseInline(source, from);
  const count = numberAt(source, from + 1, maxArgs);
  if (count < 0) return count === malformed ? invalidRequest(source, from) : undefined;
  const first = lineEnd(source, from);
  const scan = scanArgs(source, first, count);
  if (scan.isMalformed) return invalidRequest(source, from);
  if (scan.argsLeft > 0 || scan.at > source.length) return scan;
  return requestAt(count === 0 ? commandInfo('') : commandAt(source, first), source, from, scan.at);
}

/** Skips up to `count` arguments. Stops before a header line that is incomplete. */
export function scanArgs(source: Buffer, from: number, count: number): Scan {
  let at = from;
  let argsLeft = count;
  let length = 0;
  for (; argsLeft > 0 && at < source.length; argsLeft--) {
    length = source[at] === dollar ? numberAt(source, at + 1, maxArgLength) : malformed;
    if (length < 0) break;
    at = lineEnd(source, at) + length + 2;
  }
  return { at, argsLeft, isMalformed: length === malformed };
}

/** Makes a request of a complete RESP command, without copying its parts. */
export function requestOfParts(parts: readonly Buffer[], size: number): Request {
  const head = Buffer.concat(parts, headLength);
  const [source = head, ...tail] = parts;
  return { ...requestAt(commandAt(head, lineEnd(head, 0)), source, 0, source.length), tail, size };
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
export function argsOf({ source, from, to, tail }: Request, limit: number = Infinity): Args {
  if (source[from] !== star) return splitInline(source.toString('latin1', from, to))?.slice(0, limit) ?? [];
  const bytes = tail ? Buffer.concat([source, ...tail]) : source;
  const args: string[] = [];
  for (let at = lineEnd(bytes, from); at < (tail ? bytes.length : to) && args.length < limit;) {
    const start = lineEnd(bytes, at);
    const end = start + numberAt(bytes, at + 1, maxArgLength);
    args.push(bytes.toString('latin1', start, end));
    at = end + 2;
  }
  return args;
}

/** The second argument in lowercase, such as `setname` for `CLIENT SETNAME`. */
export function subcommandOf(request: Request): string {
  return argsOf(request, 2)[1]?.toLowerCase() ?? '';
}

export function createRequest(args: Args): Request {
  const text = `*${args.length}\r\n${args.map((arg) => `$${arg.length}\r\n${arg}\r\n`).join('')}`;
  return requestAt(commandInfo(args[0] ?? ''), Buffer.from(text, 'latin1'), 0, text.length);
}

function requestAt(command: CommandInfo, source: Buffer, from: number, to: number): Request {
  const size = to - from;
  return {
    command,
    source,
    from,
    to,
    tail: undefined,
    size,
    masterOnly: false,
    timeoutFrom: undefined,
    retry: undefined,
  };
}

/** The command whose name is the argument at offset `at`. */
function commandAt(source: Buffer, at: number): CommandInfo {
  const length = Math.min(numberAt(source, at + 1, maxArgLength), maxNameLength);
  return commandNamed(source, lineEnd(source, at), length);
}

function parseInline(source: Buffer, from: number): Request | undefined {
  const end = source.indexOf(LF, from);
  if (end === -1) return source.length - from > maxLineLength ? invalidRequest(source, from) : undefined;
  const args = end - from <= maxLineLength && splitInline(source.toString('latin1', from, end));
  return args ? requestAt(commandInfo(args[0] ?? ''), source, from, end + 1) : invalidRequest(source, from);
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
