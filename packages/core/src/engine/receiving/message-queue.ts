import { Queue } from '../../queue.ts';
import type { Reply } from '../exchange.ts';

/** The messages of one connection that the client has not received. Only the last one may be incomplete. */
export class MessageQueue {
  readonly #messages = new Queue<Reply>();
  /** Without the last message, whose size can still change. */
  #earlierBytes = 0;
  #kept = 0;

  get length(): number {
    return this.#messages.length;
  }

  get bytes(): number {
    return this.#earlierBytes + (this.#last?.length ?? 0);
  }

  /** The first message that is not kept. */
  get undecided(): Reply | undefined {
    return this.#messages.at(this.#kept);
  }

  /** Lets {@link undecided} reach the client without a further check. */
  keep(): void {
    (this.#messages.at(this.#kept++) as Reply).isKept = true;
  }

  peek(): Reply | undefined {
    return this.#messages.peek();
  }

  push(reply: Reply): void {
    this.#earlierBytes = this.bytes;
    this.#messages.push(reply);
  }

  shift(): void {
    const reply = this.#messages.shift();
    if (reply?.isKept) this.#kept--;
    if (reply && this.length > 0) this.#earlierBytes -= reply.length;
  }

  toArray(): Reply[] {
    return this.#messages.toArray();
  }

  takeAll(): Reply[] {
    this.#earlierBytes = this.#kept = 0;
    return this.#messages.takeAll();
  }

  get #last(): Reply | undefined {
    return this.length > 0 ? this.#messages.at(this.length - 1) : undefined;
  }
}
