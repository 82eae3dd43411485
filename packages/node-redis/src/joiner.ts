import type { Writable } from 'node:stream';
import { DirectWriter } from '@switchmaster/core/adapter';
import type { Chunk } from './socket.ts';

/** A text of this length leaves at once, so that the server works while the next commands are encoded. */
const fullLength = 8192;

/** The first text of a batch leaves sooner: the server has nothing to do until then. */
const firstLength = 2048;

/** Joins the parts that node-redis writes: one long text is written far faster than many short ones. */
export class Joiner {
  readonly #stream: Writable;
  readonly #writer: DirectWriter;
  #text = '';
  #leavesAt = firstLength;
  #isCorked = false;

  constructor(stream: Writable) {
    this.#stream = stream;
    this.#writer = new DirectWriter(stream);
  }

  /** Whether the stream takes more, before it has drained. */
  get hasRoom(): boolean {
    return !this.#stream.writableNeedDrain && !this.#stream.destroyed;
  }

  add(part: Chunk): void {
    if (typeof part !== 'string') return this.#addBytes(part);
    this.#text += part;
    if (this.#text.length < this.#leavesAt) return;
    this.flush();
    this.#leavesAt = fullLength;
  }

  flush(): void {
    this.#leavesAt = firstLength;
    this.#passText();
    if (!this.#isCorked) return;
    this.#isCorked = false;
    this.#stream.uncork();
  }

  #addBytes(bytes: Uint8Array): void {
    if (!this.#isCorked) this.#stream.cork();
    this.#isCorked = true;
    this.#passText();
    this.#stream.write(bytes);
  }

  #passText(): void {
    const text = this.#text;
    this.#text = '';
    if (text !== '') this.#writer.write(text);
  }
}
