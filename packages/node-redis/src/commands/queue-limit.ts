/**
 * Enforces `commandsQueueMaxLength` in place of node-redis, which applies it to its own handshake too. With a full queue,
 * node-redis would write the queued commands without `SELECT` and `AUTH`, or only the first part of a pipeline or
 * transaction. Here only the application's commands count, and a call is accepted or rejected as a whole.
 */
export class QueueLimit {
  readonly #maxLength: number | undefined;
  #length = 0;

  constructor(maxLength: number | undefined) {
    this.#maxLength = maxLength;
  }

  /** Calls `send` if the queue has capacity for this many commands. */
  run(commands: number, send: () => Promise<unknown>): Promise<unknown> {
    if (!this.#maxLength) return send();
    // The same text as in node-redis.
    if (this.#length + commands > this.#maxLength) return Promise.reject(new Error('The queue is full'));
    const reply = send();
    this.#length += commands;
    return reply.finally(() => (this.#length -= commands));
  }
}
