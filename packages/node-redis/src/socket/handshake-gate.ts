import type { FailoverStream } from '@switchmaster/core';
import { MessageCounter } from '@switchmaster/core/internal';

/** The steps of a handshake that a server can refuse for a while, in node-redis' order. */
const steps: readonly RegExp[] = [/^\*2\r\n\$6\r\nSELECT\r\n/, /^\*\d+\r\n\$\d+\r\n[ps]?subscribe\r\n/];
const noSteps: readonly RegExp[] = [];

/**
 * Holds back what follows the `SELECT` or the subscriptions of a handshake, until the server has answered them. node-redis
 * writes its queued commands directly behind the handshake, and rejects them if that is refused, although they may have run.
 */
export class HandshakeGate {
  readonly #stream: FailoverStream;
  readonly #held: (string | Buffer)[] = [];
  #remaining = steps;
  #awaited: RegExp | undefined;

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
    if (this.#held.length > 0) return this.hold(chunk);
    if (this.#remaining.length > 0 && typeof chunk === 'string' && chunk.startsWith('*')) {
      this.#awaited ??= this.#remaining.find((step) => step.test(chunk));
      if (this.#awaited?.test(chunk) === false) return this.hold(chunk);
    }
    this.#stream.write(chunk);
  }

  hold(chunk: string | Buffer): void {
    this.#held.push(chunk);
  }

  onReplies(): void {
    if (!this.#awaited) this.#remaining = noSteps;
    // After an error reply, node-redis destroys the socket in a microtask.
    else if (this.#stream.pending === 0) setImmediate(() => this.#release());
  }

  #release(): void {
    const stream = this.#stream;
    if (!this.#awaited || !stream.writable || stream.pending > 0) return;
    this.#remaining = steps.slice(steps.indexOf(this.#awaited) + 1);
    this.#awaited = undefined;
    stream.cork();
    for (const chunk of this.#held.splice(0)) this.write(chunk);
    stream.uncork();
  }
}
