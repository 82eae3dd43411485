import { Queue } from '../../queue.ts';
import type { HeldCommands } from '../../topology/state/follower.ts';
import { RequestParser } from '../protocol/request-parser.ts';
import { isBlank, type Request } from '../protocol/request.ts';

/** Counts the commands that have not been parsed for sending, with a second parser that keeps none of them. */
interface Lookahead {
  readonly parser: RequestParser;
  commands: number;
  blockingWrites: number;
}

/** A callback for the requests in the next `bytes` of the input. */
interface Visitor {
  readonly visit: (request: Request) => void;
  bytes: number;
}

/** When the input had reached the offset `end`. */
interface Chunk {
  readonly end: number;
  readonly at: number;
}

/**
 * The commands that have not been sent. Only complete commands are dequeued. A request takes ten times the memory of a
 * short command's bytes, so a backlog is parsed only as it leaves.
 */
export class RequestQueue {
  /** Bytes in the queue, including an incomplete command. */
  bytes = 0;
  readonly #parsed = new Queue<Request>();
  readonly #input = new RequestParser();
  #lookahead: Lookahead | undefined;
  #visitors: Visitor[] = [];
  #masterOnlyBytes = 0;
  /** When each blocking command arrived. */
  readonly #arrivals: WeakMap<Request, number> | undefined;
  readonly #chunks = new Queue<Chunk>();
  /** Offsets in the input: what has been appended, parsed, and covered by {@link backdateBlocking}. */
  readonly #offsets = { appended: 0, parsed: 0, backdated: 0 };

  /** `recordsArrivals` enables {@link backdateBlocking}. */
  constructor(recordsArrivals: boolean = false) {
    this.#arrivals = recordsArrivals ? new WeakMap() : undefined;
  }

  /** Counts the complete commands. */
  get held(): HeldCommands {
    const { parser, commands } = this.#lookAhead();
    return { commands: this.#parsed.length + commands, bytes: this.bytes - parser.bytes };
  }

  get hasBlockingWrite(): boolean {
    return this.head.some(isBlockingWrite) || this.#lookAhead().blockingWrites > 0;
  }

  /** The first commands, which include all that were sent on an earlier connection. */
  get head(): Request[] {
    return this.#parsed.toArray();
  }

  /** The size that the next command has at least, while it is incomplete. Otherwise 0. */
  get announcedBytes(): number {
    return this.peek() ? 0 : this.#input.announcedBytes;
  }

  /** The whole content of the queue, if that is one chunk that has not been parsed. */
  get onlyChunk(): Buffer | undefined {
    return this.#parsed.length === 0 ? this.#input.onlyChunk : undefined;
  }

  dropOnlyChunk(): void {
    this.#input.dropOnlyChunk();
    this.#lookahead = undefined;
    if (this.#visitors.length > 0) this.#visitors = [];
    this.bytes = this.#masterOnlyBytes = 0;
    this.#offsets.parsed = this.#offsets.appended;
    while (this.#chunks.shift());
  }

  /** The complete commands, for reading only: those after {@link head} are temporary copies. */
  *[Symbol.iterator](): Iterator<Request> {
    yield* this.head;
    const parser = this.#input.clone();
    for (let request = parser.next(); request; request = parser.next()) if (!isBlank(request)) yield request;
  }

  /** Calls `visit` for each command that is complete now, in order, at the latest when it is dequeued. */
  forEach(visit: (request: Request) => void): void {
    for (const request of this.head) visit(request);
    if (this.#input.bytes > 0) this.#visitors.push({ visit, bytes: this.#input.bytes });
  }

  /** With `masterOnly`, the commands in this chunk and all unparsed commands before it are not sent to a replica. */
  append(chunk: Buffer, masterOnly: boolean = false, now: number = 0): void {
    this.#input.append(chunk);
    this.#lookahead?.parser.append(chunk);
    this.bytes += chunk.length;
    if (this.#arrivals) this.#chunks.push({ end: (this.#offsets.appended += chunk.length), at: now });
    if (masterOnly) this.#masterOnlyBytes = this.#input.bytes;
  }

  /** Makes the timeout of each queued blocking command run from its arrival, as if it had been sent then. */
  backdateBlocking(): void {
    if (!this.#arrivals) return;
    this.#offsets.backdated = this.#offsets.appended;
    for (const request of this.head) request.timeoutFrom ??= this.#arrivals.get(request);
  }

  /** Stops parsing if the next command is incomplete and announces more than `maxBytes`. */
  forwardIfLarger(maxBytes: number): void {
    const request = this.announcedBytes > maxBytes && this.#input.giveUp();
    if (request) this.#accept(request);
  }

  /** Puts requests that must be resent at the front of the queue. */
  requeue(requests: readonly Request[]): void {
    if (requests.length > 0) this.#parsed.prepend(requests);
    for (const { size } of requests) this.bytes += size;
  }

  peek(): Request | undefined {
    while (this.#parsed.length === 0 && this.#parse());
    return this.#parsed.peek();
  }

  /** The complete command at this position, if there is one. */
  at(index: number): Request | undefined {
    while (this.#parsed.length <= index && this.#parse());
    return this.#parsed.at(index);
  }

  replace(index: number, request: Request): void {
    this.bytes += request.size - (this.at(index)?.size ?? 0);
    this.#parsed.set(index, request);
  }

  remove(index: number, length: number): void {
    for (let at = index; at < index + length; at++) this.bytes -= this.at(at)?.size ?? 0;
    this.#parsed.remove(index, length);
  }

  shift(): Request | undefined {
    const request = this.peek() && this.#parsed.shift();
    if (request) this.bytes -= request.size;
    return request;
  }

  /** Returns whether there was a complete request. */
  #parse(): boolean {
    const request = this.#input.next();
    if (request) this.#accept(request);
    return request !== undefined;
  }

  #accept(request: Request): void {
    request.masterOnly = this.#masterOnlyBytes > 0;
    if (request.masterOnly) this.#masterOnlyBytes -= request.size;
    if (this.#arrivals) this.#recordArrival(request, this.#arrivals);
    if (this.#lookahead) count(this.#lookahead, request, -1);
    if (this.#lookahead && this.#input.bytes <= this.#lookahead.parser.bytes) this.#lookahead = undefined;
    if (this.#visitors.length > 0) this.#visit(request);
    if (isBlank(request)) this.bytes -= request.size;
    else this.#parsed.push(request);
  }

  #recordArrival(request: Request, arrivals: WeakMap<Request, number>): void {
    const end = (this.#offsets.parsed += request.size);
    while ((this.#chunks.peek()?.end ?? Infinity) < end) this.#chunks.shift();
    const at = this.#chunks.peek()?.at;
    if (!request.command.isBlocking || at === undefined) return;
    arrivals.set(request, at);
    if (end <= this.#offsets.backdated) request.timeoutFrom = at;
  }

  #visit(request: Request): void {
    for (const visitor of this.#visitors) if ((visitor.bytes -= request.size) >= 0) visitor.visit(request);
    this.#visitors = this.#visitors.filter(({ bytes }) => bytes > 0);
  }

  #lookAhead(): Lookahead {
    const lookahead = (this.#lookahead ??= { parser: this.#input.clone(), commands: 0, blockingWrites: 0 });
    const { parser } = lookahead;
    for (let request = parser.next(); request; request = parser.next()) count(lookahead, request, 1);
    return lookahead;
  }
}

function count(lookahead: Lookahead, request: Request, change: 1 | -1): void {
  if (!isBlank(request)) lookahead.commands += change;
  if (isBlockingWrite(request)) lookahead.blockingWrites += change;
}

function isBlockingWrite({ command }: Request): boolean {
  return command.isBlocking && command.effect === 'write';
}
