import type { Connection } from './connection.ts';
import { LinkedList } from './linked-list.ts';

/**
 * Withdraws the commands of calls that have timed out, if the stream has not sent them. GLIDE does not say which commands
 * belong to a call. But a command that it wrote before the oldest pending call was made belongs to no pending call.
 */
export class ExpiredCommands {
  readonly #connection: Connection;
  /** For each pending call, how many commands GLIDE had written before it. */
  readonly #starts = new LinkedList<number>();
  #isScheduled = false;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  /** Records a call that is passed to GLIDE. Remove it when it settles. */
  addCall(): { remove(): void } {
    return this.#starts.push(this.#connection.commands);
  }

  /** Acts once for all calls that time out together, and before any I/O can resume the stream. */
  onTimeout(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    void Promise.resolve().then(() => this.#withdraw());
  }

  #withdraw(): void {
    this.#isScheduled = false;
    this.#connection.withdrawFirst(this.#starts.first ?? this.#connection.commands);
  }
}
