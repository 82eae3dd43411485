import { nextTick } from '../clock.ts';

/** The size of a full batch. It does not follow the socket's high-water mark, which depends on the version of Node.js. */
export const fullLength = 16_384;

/**
 * Combines the writes of one event-loop iteration, because a system call per command would dominate the cost. A lone
 * command is sent at once.
 */
export class WriteCoalescer {
  readonly #send: () => void;
  /** The number of writes since the last replies. */
  #writes = 0;
  /** The previous iteration had several writes, so the first write of this one waits for more. */
  #expectsMore = false;
  #isOpen = false;
  #length = 0;

  constructor(send: () => void) {
    this.#send = send;
  }

  /** Call this after each write. */
  add(length: number): void {
    this.#writes++;
    if (this.#isOpen) return this.#fill(length);
    if (this.#writes === 1 && !this.#expectsMore) return this.#send();
    this.#isOpen = true;
    this.#length = length;
    // By then, every caller that got a reply in this iteration has sent its next command.
    nextTick(() => this.#end());
  }

  /** Call this when replies arrive. */
  received(): void {
    this.#expectsMore = this.#writes > 1;
    this.#writes = 0;
  }

  #end(): void {
    this.#isOpen = false;
    this.#send();
  }

  /** A full batch is sent early, so that the server can start on it. */
  #fill(length: number): void {
    this.#length += length;
    if (this.#length < fullLength) return;
    this.#length = 0;
    this.#send();
  }
}
