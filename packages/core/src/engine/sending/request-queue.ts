import { Queue } from '../../queue.ts';
import type { HeldCommands } from '../../topology/state/follower.ts';
import { PartialRequest } from '../protocol/partial-request.ts';
import { invalidRequest, isBlank, parseRequest, type Request } from '../protocol/request.ts';

const empty = Buffer.alloc(0);

/** The commands that have not been sent. Input is parsed lazily, and only complete commands are dequeued. */
export class RequestQueue {
  /** Bytes in the queue, including an incomplete command. */
  bytes = 0;
  readonly #parsed = new Queue<Request>();
  readonly #chunks = new Queue<Buffer>();
  #source: Buffer = empty;
  #at = 0;
  #partial: PartialRequest | undefined;
  #unparsedBytes = 0;
  #masterOnlyBytes = 0;
  /** After a protocol error, everything goes to the server as it is. The server reports the error. */
  #isInvalid = false;
  /** When each blocking command arrived. */
  readonly #arrivals: WeakMap<Request, number> | undefined;
  #appendedAt = 0;

  /** `recordsArrivals` enables {@link backdateBlocking}. */
  constructor(recordsArrivals: boolean = false) {
    this.#arrivals = recordsArrivals ? new WeakMap() : undefined;
  }

  /** Counts the complete commands. Parses all of them. */
  get held(): HeldCommands {
    while (this.#parse());
    return { commands: this.#parsed.length, bytes: this.bytes - this.#unparsedBytes };
  }

  /** The size that the next command has at least, while it is incomplete. Otherwise 0. */
  get announcedBytes(): number {
    return this.peek() ? 0 : (this.#partial?.declaredSize ?? 0);
  }

  /** The whole content of the queue, if that is one chunk that has not been parsed. */
  get onlyChunk(): Buffer | undefined {
    const chunk = this.#chunks.peek();
    return chunk?.length === this.bytes && !this.#isInvalid ? chunk : undefined;
  }

  dropOnlyChunk(): void {
    this.#chunks.shift();
    this.bytes = this.#unparsedBytes = this.#masterOnlyBytes = 0;
  }

  /** The complete commands, in order. Parses all of them. */
  toArray(): Request[] {
    while (this.#parse());
    return this.#parsed.toArray();
  }

  /** With `masterOnly`, the commands in this chunk and all unparsed commands before it are not sent to a replica. */
  append(chunk: Buffer, masterOnly: boolean = false, now: number = 0): void {
    // Parse the earlier chunks while their time of arrival is known.
    if (this.#arrivals) while (this.#parse());
    this.#chunks.push(chunk);
    this.#unparsedBytes += chunk.length;
    this.bytes += chunk.length;
    this.#appendedAt = now;
    if (masterOnly) this.#masterOnlyBytes = this.#unparsedBytes;
  }

  /** Makes the timeout of each queued blocking command run from its arrival, as if it had been sent then. */
  backdateBlocking(): void {
    for (const request of this.#arrivals ? this.toArray() : [])
      request.timeoutFrom ??= this.#arrivals?.get(request);
  }

  /** Stops parsing if the next command is incomplete and announces more than `maxBytes`. */
  forwardIfLarger(maxBytes: number): void {
    if (!this.peek() && this.#partial && this.#partial.declaredSize > maxBytes)
      this.#accept(this.#partial.toInvalid());
  }

  /** Puts requests that must be resent at the front of the queue. */
  requeue(requests: readonly Request[]): void {
    this.#parsed.prepend(requests);
    for (const { size } of requests) this.bytes += size;
  }

  peek(): Request | undefined {
    while (this.#parsed.length === 0 && this.#parse());
    return this.#parsed.peek();
  }

  shift(): Request | undefined {
    const request = this.peek() && this.#parsed.shift();
    if (request) this.bytes -= request.size;
    return request;
  }

  /** Returns whether it made progress. */
  #parse(): boolean {
    if (this.#unparsedBytes === 0) return false;
    if (this.#at === this.#source.length) return this.#nextChunk();
    const from = this.#at;
    const request = this.#partial ? this.#continueRequest(this.#partial) : this.#beginRequest();
    if (request) this.#accept(request);
    return this.#at > from || request !== undefined || this.#nextChunk();
  }

  #beginRequest(): Request | undefined {
    const result = (this.#isInvalid ? invalidRequest : parseRequest)(this.#source, this.#at);
    if (!result) return undefined;
    if ('command' in result) {
      this.#at = result.to;
      return result;
    }
    this.#partial = new PartialRequest();
    this.#at = this.#partial.add(this.#source, this.#at, result);
    return undefined;
  }

  #continueRequest(partial: PartialRequest): Request | undefined {
    this.#at = partial.read(this.#source, this.#at);
    return partial.toRequest();
  }

  #accept(request: Request): void {
    request.masterOnly = this.#masterOnlyBytes > 0;
    if (request.masterOnly) this.#masterOnlyBytes -= request.size;
    if (request.command.isBlocking) this.#arrivals?.set(request, this.#appendedAt);
    this.#isInvalid = request.command.kind === 'invalid';
    this.#partial = undefined;
    this.#unparsedBytes -= request.size;
    if (this.#unparsedBytes === 0) this.#setSource(empty);
    if (isBlank(request)) this.bytes -= request.size;
    else this.#parsed.push(request);
  }

  /** Continues with the next chunk, after what is left of an incomplete line. Returns whether there is one. */
  #nextChunk(): boolean {
    const chunk = this.#chunks.shift();
    if (!chunk) return false;
    const hasRest = this.#at < this.#source.length;
    this.#setSource(hasRest ? Buffer.concat([this.#source.subarray(this.#at), chunk]) : chunk);
    return true;
  }

  #setSource(source: Buffer): void {
    this.#source = source;
    this.#at = 0;
  }
}
