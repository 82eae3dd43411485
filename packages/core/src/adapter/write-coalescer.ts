/** As much as a socket would buffer. */
const fullLength = 16_384;

/**
 * Sends together what is written in one turn of the event loop: a system call for each command would cost more than all
 * the rest. A command that is alone in its turn is sent at once.
 */
export class WriteCoalescer {
  readonly #send: () => void;
  /** The writes since the last replies, which begin another turn. */
  #writes = 0;
  /** The turn before had several writes: the first one of this turn waits for others. */
  #expectsMore = false;
  #isOpen = false;
  #length = 0;

  constructor(send: () => void) {
    this.#send = send;
  }

  /** To be called after a write of that length. */
  add(length: number): void {
    this.#writes++;
    if (this.#isOpen) return this.#fill(length);
    if (this.#writes === 1 && !this.#expectsMore) return this.#send();
    this.#isOpen = true;
    this.#length = length;
    // By then, whoever got an answer in this turn has given the next command.
    process.nextTick(endBatch, this);
  }

  /** To be called when replies have come. */
  answered(): void {
    this.#expectsMore = this.#writes > 1;
    this.#writes = 0;
  }

  end(): void {
    this.#isOpen = false;
    this.#send();
  }

  /** A full batch is sent before its turn is over, so that the server works on it meanwhile. */
  #fill(length: number): void {
    this.#length += length;
    if (this.#length < fullLength) return;
    this.#length = 0;
    this.#send();
  }
}

function endBatch(batch: WriteCoalescer): void {
  batch.end();
}
