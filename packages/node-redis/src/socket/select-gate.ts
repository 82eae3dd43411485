import type { FailoverStream } from '@switchmaster/core';
import { MessageCounter } from '@switchmaster/core/internal';

const select = '*2\r\n$6\r\nSELECT\r\n';

/**
 * Holds back what follows the `SELECT` of a handshake until the server has answered it. node-redis writes its queued commands
 * directly behind the handshake, so they would run in database 0 if the server refused only `SELECT`.
 */
export class SelectGate {
  readonly #stream: FailoverStream;
  #state: 'before SELECT' | 'closed' | 'open' = 'before SELECT';
  readonly #held: (string | Buffer)[] = [];

  constructor(stream: FailoverStream) {
    this.#stream = stream;
  }

  /** The number of commands that are held back. */
  get heldCommands(): number {
    const counter = new MessageCounter();
    for (const chunk of this.#held) counter.read(Buffer.from(chunk));
    return counter.total;
  }

  write(chunk: string | Buffer): void {
    if (this.#state === 'closed') return void this.#held.push(chunk);
    if (this.#state === 'before SELECT' && typeof chunk === 'string' && chunk.startsWith(select))
      this.#state = 'closed';
    this.#stream.write(chunk);
  }

  onReplies(): void {
    if (this.#state === 'before SELECT') this.#state = 'open';
    // After an error reply, node-redis destroys the socket in a microtask.
    else if (this.#state === 'closed' && this.#stream.pending === 0) setImmediate(() => this.#open());
  }

  #open(): void {
    const stream = this.#stream;
    if (!stream.writable) return;
    this.#state = 'open';
    stream.cork();
    for (const chunk of this.#held.splice(0)) stream.write(chunk);
    stream.uncork();
  }
}
