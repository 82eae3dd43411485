import { ProtocolError, type Push, type Reply, ReplyError, ReplyTooLargeError } from './reply.ts';
import {
  type AggregateType,
  bigNumber,
  boolean,
  type BulkType,
  double,
  integer,
  lengthOf,
  mapOf,
  malformed,
  text,
  typeAt,
  verbatim,
} from './values.ts';

/** Receives each decoded value synchronously and in order. It must not call the decoder's `write()`. */
export interface Sink {
  reply(reply: Reply): void;
  push(push: Push): void;
}

/** Limits on the size of a reply. Exceeding one throws a {@link ProtocolError}. */
export interface Limits {
  /** Length of one bulk string. Default 1 MiB. */
  readonly maxBulkBytes: number;
  /** Length of one line, including the type byte and CRLF. Default 64 KiB. */
  readonly maxLineBytes: number;
  /** Length of one whole reply on the wire. Default 4 MiB. */
  readonly maxReplyBytes: number;
  /** Total number of elements in one reply. Each map entry counts as two. Default 65,536. */
  readonly maxElements: number;
  /** Nesting depth of aggregates. Default 32. */
  readonly maxDepth: number;
}

/** For scale: `SENTINEL REPLICAS` with 1,000 replicas is about 1 MB and 45,000 elements. */
const defaultLimits: Limits = {
  maxBulkBytes: 1024 * 1024,
  maxLineBytes: 64 * 1024,
  maxReplyBytes: 4 * 1024 * 1024,
  maxElements: 64 * 1024,
  maxDepth: 32,
};

const LF = 0x0a;
const CR = 0x0d;
const DOLLAR = 0x24;
const ZERO = 0x30;

/**
 * - `line`: reading a line, from the type byte to CRLF. Every value starts with one.
 * - `bulk`: reading the `length` bytes of a bulk string and its CRLF.
 * - `stopped`: an error occurred. The start of the next value is unknown, so nothing more is read.
 */
type DecoderState =
  | { readonly at: 'line' }
  | { readonly at: 'bulk'; readonly type: BulkType; readonly length: number }
  | { readonly at: 'stopped'; readonly cause: unknown };

const readingLine: DecoderState = { at: 'line' };

/** An incomplete aggregate. For a map, `items` alternates between keys and values. */
interface Frame {
  readonly type: AggregateType;
  readonly items: Reply[];
  missing: number;
}

/**
 * A streaming RESP2 and RESP3 decoder. It runs in linear time, and its memory use depends on the bytes received, not on
 * the declared lengths. After a {@link ProtocolError} or an error in the sink, close the connection.
 */
export class Decoder {
  readonly #sink: Sink;
  readonly #limits: Limits;
  readonly #partial = new PartialBuffer();
  #state: DecoderState = readingLine;
  #open: Frame[] = [];
  #replyBytes = 0;
  #elements = 0;

  constructor(sink: Sink, limits: Partial<Limits> = {}) {
    this.#sink = sink;
    this.#limits = { ...defaultLimits, ...limits };
  }

  write(chunk: Buffer): void {
    try {
      let at = 0;
      while (at < chunk.length) at = this.#read(chunk, at);
    } catch (cause) {
      if (this.#state.at !== 'stopped') this.#state = { at: 'stopped', cause };
      this.#open = [];
      this.#partial.clear();
      throw cause;
    }
  }

  /** Reads as much of the current line or bulk string as `chunk` has, and returns the next offset. */
  #read(chunk: Buffer, from: number): number {
    const state = this.#state;
    switch (state.at) {
      case 'line':
        return this.#readShortBulk(chunk, from) ?? this.#readLine(chunk, from);
      case 'bulk':
        return this.#readBulk(chunk, from, state.type, state.length);
      case 'stopped':
        throw new ProtocolError('the decoder stopped after an earlier error', { cause: state.cause });
    }
  }

  /** Fast path for a complete bulk string of up to 99 bytes. Sentinel replies contain hundreds of them. */
  #readShortBulk(chunk: Buffer, from: number): number | undefined {
    if (chunk[from] !== DOLLAR || this.#partial.length > 0) return undefined;
    const first = (chunk[from + 1] ?? 0) - ZERO;
    const second = (chunk[from + 2] ?? 0) - ZERO;
    if (first < 0 || first > 9) return undefined;
    const hasTwoDigits = second >= 0 && second <= 9;
    const length = hasTwoDigits ? first * 10 + second : first;
    const start = from + (hasTwoDigits ? 5 : 4);
    const end = start + length;
    if (chunk[start - 2] !== CR || chunk[start - 1] !== LF) return undefined;
    if (chunk[end] !== CR || chunk[end + 1] !== LF) return undefined;
    if (length > this.#limits.maxBulkBytes || start - from > this.#limits.maxLineBytes) return undefined;
    this.#countBytes(end + 2 - from);
    this.#value(chunk.toString(undefined, start, end));
    return end + 2;
  }

  #readLine(chunk: Buffer, from: number): number {
    const before = this.#partial.length;
    if (before === 0) typeAt(chunk, from);
    const lf = chunk.indexOf(LF, from);
    const to = lf === -1 ? chunk.length : lf + 1;
    const length = before + to - from;
    if (length > this.#limits.maxLineBytes) {
      throw new ProtocolError(`a line is longer than ${this.#limits.maxLineBytes} bytes`);
    }
    if (before === 0 && lf !== -1) {
      this.#line(chunk, from, to);
      return to;
    }
    this.#partial.append(chunk, from, to);
    if (lf !== -1) {
      this.#line(this.#partial.bytes, 0, length);
      this.#partial.clear();
    }
    return to;
  }

  #readBulk(chunk: Buffer, from: number, type: BulkType, length: number): number {
    const before = this.#partial.length;
    const to = from + length + 2 - before;
    if (before === 0 && to <= chunk.length) {
      this.#bulk(chunk, from, to, type);
      return to;
    }
    this.#partial.append(chunk, from, Math.min(to, chunk.length));
    if (to > chunk.length) return chunk.length;
    this.#bulk(this.#partial.bytes, 0, length + 2, type);
    this.#partial.clear();
    return to;
  }

  /** Handles a complete line, including CRLF. */
  #line(bytes: Buffer, from: number, to: number): void {
    const type = typeAt(bytes, from);
    if (bytes[to - 2] !== CR) throw malformed('a line does not end in CRLF', bytes, from, to);
    this.#countBytes(to - from);
    const [start, end] = [from + 1, to - 2];
    switch (type) {
      case '+':
        return this.#value(text(bytes, start, end));
      case '-':
        return this.#value(new ReplyError(text(bytes, start, end)));
      case ':':
        return this.#value(integer(bytes, start, end));
      case ',':
        return this.#value(double(bytes, start, end));
      case '(':
        return this.#value(bigNumber(bytes, start, end));
      case '#':
        return this.#value(boolean(bytes, start, end));
      case '_':
        if (start !== end) throw malformed('a null is followed by data', bytes, from, to);
        return this.#value(null);
      default:
        return this.#startValue(type, lengthOf(type, bytes, start, end));
    }
  }

  #startValue(type: BulkType | AggregateType, length: number): void {
    if (length === -1) return this.#value(null);
    if (type !== '$' && type !== '=' && type !== '!') return this.#aggregate(type, length);
    if (length > this.#limits.maxBulkBytes) {
      throw new ReplyTooLargeError(`a bulk string is longer than ${this.#limits.maxBulkBytes} bytes`);
    }
    this.#countBytes(length + 2);
    this.#state = { at: 'bulk', type, length };
  }

  /** Handles the content of a bulk string, including CRLF. */
  #bulk(bytes: Buffer, from: number, to: number, type: BulkType): void {
    const end = to - 2;
    if (bytes[end] !== CR || bytes[end + 1] !== LF) {
      throw malformed('a bulk string is not followed by CRLF', bytes, end, to);
    }
    this.#state = readingLine;
    if (type === '=') return this.#value(verbatim(bytes, from, end));
    const content = bytes.toString('utf8', from, end);
    this.#value(type === '!' ? new ReplyError(content) : content);
  }

  #aggregate(type: AggregateType, length: number): void {
    const missing = type === '%' || type === '|' ? length * 2 : length;
    this.#elements += missing;
    if (this.#elements > this.#limits.maxElements) {
      throw new ProtocolError(`a reply has more than ${this.#limits.maxElements} elements`);
    }
    if (this.#open.length >= this.#limits.maxDepth) {
      throw new ProtocolError(`a reply is nested deeper than ${this.#limits.maxDepth}`);
    }
    if (type === '>' && this.#open.length > 0) throw new ProtocolError('a push is inside a reply');
    if (missing > 0) this.#open.push({ type, items: [], missing });
    else if (type === '>') this.#push([]);
    else if (type !== '|') this.#value(type === '%' ? new Map() : []);
  }

  /** Adds a complete value to its aggregate, and closes every aggregate that this completes. */
  #value(value: Reply): void {
    let item = value;
    for (;;) {
      const frame = this.#open.at(-1);
      if (frame === undefined) return this.#reply(item);
      frame.items.push(item);
      frame.missing -= 1;
      if (frame.missing > 0) return;
      this.#open.pop();
      // Attributes only annotate the next value, so they do not count as an element of the outer aggregate.
      if (frame.type === '|') return;
      if (frame.type === '>') return this.#push(frame.items);
      item = frame.type === '%' ? mapOf(frame.items) : frame.items;
    }
  }

  #reply(reply: Reply): void {
    this.#resetCounters();
    this.#sink.reply(reply);
  }

  #push([kind, ...items]: Reply[]): void {
    if (typeof kind !== 'string') throw new ProtocolError('a push does not start with its kind');
    this.#resetCounters();
    this.#sink.push({ kind, items });
  }

  #resetCounters(): void {
    this.#replyBytes = 0;
    this.#elements = 0;
  }

  #countBytes(length: number): void {
    this.#replyBytes += length;
    if (this.#replyBytes > this.#limits.maxReplyBytes) {
      throw new ReplyTooLargeError(`a reply is longer than ${this.#limits.maxReplyBytes} bytes`);
    }
  }
}

/** Collects a line or bulk string that spans several chunks. The capacity doubles, so copying takes linear time. */
class PartialBuffer {
  bytes: Buffer = Buffer.alloc(0);
  length = 0;

  append(chunk: Buffer, from: number, to: number): void {
    const length = this.length + to - from;
    if (length > this.bytes.length) {
      const bytes = Buffer.allocUnsafeSlow(Math.max(64, length, this.bytes.length * 2));
      this.bytes.copy(bytes, 0, 0, this.length);
      this.bytes = bytes;
    }
    chunk.copy(this.bytes, this.length, from, to);
    this.length = length;
  }

  /** Keeps the buffer for reuse unless it is large. */
  clear(): void {
    this.length = 0;
    if (this.bytes.length > 64 * 1024) this.bytes = Buffer.alloc(0);
  }
}
