/** This many commands keep any server busy. Further commands stay unsent, and so outlive a lost connection. */
const mostValues = 1000;
/** How many characters may be on their way: all answers behind a long one wait for it. */
const mostLength = 4 * 1024 * 1024;

/** How many values may be under way at once. The number grows with each answer, as long as the answers are short. */
export class Flow {
  #values = 8;

  get values(): number {
    return this.#values;
  }

  /** Learns from the reply for `values` values. */
  answered(values: number, reply: unknown): void {
    const fitting = Math.floor((mostLength * values) / Math.max(1, lengthOf(reply)));
    this.#values = Math.max(1, Math.min(fitting, this.#values + values, mostValues));
  }
}

function lengthOf(reply: unknown): number {
  if (typeof reply === 'string') return reply.length;
  if (!Array.isArray(reply)) return Buffer.isBuffer(reply) ? reply.length : 0;
  let length = 0;
  for (const one of reply) length += lengthOf(one);
  return length;
}
