/**
 * Enough values in flight to saturate a server. Further commands stay in our queue, where a lost connection
 * does not affect them.
 */
const maxValues = 1000;
/** The maximum number of characters in flight. A large reply delays all replies behind it. */
const maxLength = 4 * 1024 * 1024;

/** Limits the number of values in flight. The limit grows with each reply, and shrinks when values are large. */
export class InFlightWindow {
  #values = 8;

  get values(): number {
    return this.#values;
  }

  /** Adjusts the limit after a reply to a request for `values` values. */
  recordReply(values: number, reply: unknown): void {
    const fitting = Math.floor((maxLength * values) / Math.max(1, lengthOf(reply)));
    this.#values = Math.max(1, Math.min(fitting, this.#values + values, maxValues));
  }
}

function lengthOf(reply: unknown): number {
  if (typeof reply === 'string') return reply.length;
  if (!Array.isArray(reply)) return Buffer.isBuffer(reply) ? reply.length : 0;
  let length = 0;
  for (const item of reply) length += lengthOf(item);
  return length;
}
