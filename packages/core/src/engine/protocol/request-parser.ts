import { Queue } from '../../queue.ts';
import { PartialRequest } from './partial-request.ts';
import { invalidRequest, parseRequest, type Request } from './request.ts';

const empty = Buffer.alloc(0);

/** Turns a client's bytes into requests, one at a time. */
export class RequestParser {
  /** The bytes that belong to no returned request. */
  bytes = 0;
  readonly #chunks = new Queue<Buffer>();
  #source: Buffer = empty;
  #at = 0;
  #partial: PartialRequest | undefined;
  /** After a protocol error, everything goes to the server as it is. The server reports the error. */
  #isInvalid = false;

  /** The size that the incomplete command has at least. 0 if there is none. */
  get announcedBytes(): number {
    return this.#partial?.declaredSize ?? 0;
  }

  /** The whole input, if that is one chunk that has not been touched. */
  get onlyChunk(): Buffer | undefined {
    const chunk = this.#chunks.peek();
    return chunk?.length === this.bytes && !this.#isInvalid ? chunk : undefined;
  }

  dropOnlyChunk(): void {
    this.#chunks.shift();
    this.bytes = 0;
  }

  append(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.bytes += chunk.length;
  }

  /** The next request, which may be blank. `undefined` if it is incomplete. */
  next(): Request | undefined {
    while (this.bytes > 0) {
      const from = this.#at;
      const request = from === this.#source.length ? undefined : this.#parse();
      if (request) return this.#accept(request);
      if (this.#at === from && !this.#nextChunk()) break;
    }
    return undefined;
  }

  /** Stops parsing, and returns what has arrived of the incomplete command. */
  giveUp(): Request | undefined {
    return this.#partial && this.#accept(this.#partial.toInvalid());
  }

  /** Another parser of the same input. No bytes are copied. */
  clone(): RequestParser {
    const clone = new RequestParser();
    clone.#isInvalid = this.#isInvalid;
    const begun = [...(this.#partial?.parts ?? []), this.#source.subarray(this.#at)];
    for (const chunk of [...begun, ...this.#chunks.toArray()]) if (chunk.length > 0) clone.append(chunk);
    return clone;
  }

  #parse(): Request | undefined {
    if (!this.#partial) return this.#beginRequest();
    this.#at = this.#partial.read(this.#source, this.#at);
    return this.#partial.toRequest();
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

  #accept(request: Request): Request {
    this.#isInvalid = request.command.kind === 'invalid';
    this.#partial = undefined;
    this.bytes -= request.size;
    if (this.bytes === 0) this.#setSource(empty);
    return request;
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
