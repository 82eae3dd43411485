import { now } from '../../clock.ts';
import type { HeldCommands } from '../../topology/follower.ts';
import { invalidRequest, isBlank, parseRequest, type Request } from '../protocol/request.ts';
import { Queue } from '../../queue.ts';

const empty = Buffer.alloc(0);

/** The commands that have not been sent. Input is parsed lazily, and only complete commands are dequeued. */
export class RequestQueue {
  /** Bytes in the queue, including an incomplete command. */
  bytes = 0;
  readonly #parsed = new Queue<Request>();
  readonly #chunks = new Queue<Buffer>();
  #source: Buffer = empty;
  #at = 0;
  #unparsedBytes = 0;
  /** The number of bytes needed before the next command is worth parsing again. */
  #minLength = 1;
  #masterOnlyBytes = 0;
  /** After a protocol error, everything goes to the server as it is. The server reports the error. */
  #isInvalid = false;
  /** When each blocking command arrived. */
  readonly #arrivals: WeakMap<Request, number> | undefined;

  /** `recordsArrivals` enables {@link backdateBlocking}. */
  constructor(recordsArrivals: boolean = false) {
    this.#arrivals = recordsArrivals ? new WeakMap() : undefined;
  }

  /** Counts the complete commands. Parses all of them. */
  get held(): HeldCommands {
    while (this.#parse());
    return { commands: this.#parsed.length, bytes: this.bytes - this.#unparsedBytes };
  }

  /** The complete commands, in order. Parses all of them. */
  toArray(): Request[] {
    while (this.#parse());
    return this.#parsed.toArray();
  }

  /** With `masterOnly`, the commands in this chunk and all unparsed commands before it are not sent to a replica. */
  append(chunk: Buffer, masterOnly: boolean = false): void {
    this.#chunks.push(chunk);
    this.#unparsedBytes += chunk.length;
    this.bytes += chunk.length;
    if (masterOnly) this.#masterOnlyBytes = this.#unparsedBytes;
    if (this.#arrivals) while (this.#parse());
  }

  /** Makes the timeout of each queued blocking command run from its arrival, as if it had been sent then. */
  backdateBlocking(): void {
    for (const request of this.#arrivals ? this.toArray() : []) {
      const firstSentAt = this.#arrivals?.get(request);
      if (firstSentAt !== undefined) request.retry ??= { firstSentAt };
    }
  }

  /** Puts requests that must be resent at the front of the queue. */
  requeue(requests: readonly Request[]): void {
    this.#parsed.prepend(requests);
    for (const { from, to } of requests) this.bytes += to - from;
  }

  peek(): Request | undefined {
    while (this.#parsed.length === 0 && this.#parse());
    return this.#parsed.peek();
  }

  shift(): Request | undefined {
    const request = this.peek() && this.#parsed.shift();
    if (request) this.bytes -= request.to - request.from;
    return request;
  }

  /** Returns whether it made progress. */
  #parse(): boolean {
    if (this.#unparsedBytes < this.#minLength) return false;
    if (this.#source.length - this.#at < this.#minLength) this.#refill();
    const result = (this.#isInvalid ? invalidRequest : parseRequest)(this.#source, this.#at);
    if ('minLength' in result) this.#minLength = result.minLength;
    else this.#accept(result);
    return true;
  }

  #accept(request: Request): void {
    const length = request.to - request.from;
    request.masterOnly = this.#masterOnlyBytes > 0;
    if (request.masterOnly) this.#masterOnlyBytes -= length;
    if (request.command.isBlocking) this.#arrivals?.set(request, now());
    this.#isInvalid = request.command.kind === 'invalid';
    this.#unparsedBytes -= length;
    this.#minLength = 1;
    this.#at = request.to;
    if (this.#at === this.#source.length) this.#setSource(empty);
    if (isBlank(request)) this.bytes -= length;
    else this.#parsed.push(request);
  }

  #refill(): void {
    let length = this.#source.length - this.#at;
    if (length === 0) return this.#setSource(this.#chunks.shift() ?? empty);
    const parts = [this.#source.subarray(this.#at)];
    // Doubling keeps the copying linear for a command with very many arguments.
    const wanted = Math.max(this.#minLength, 2 * length);
    while (length < wanted && this.#chunks.length > 0) {
      const chunk = this.#chunks.shift() ?? empty;
      parts.push(chunk);
      length += chunk.length;
    }
    this.#setSource(Buffer.concat(parts, length));
  }

  #setSource(source: Buffer): void {
    this.#source = source;
    this.#at = 0;
  }
}
