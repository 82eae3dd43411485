const LF = 0x0a;
const minus = 0x2d;
const zero = 0x30;
const type = {
  string: 0x24,
  array: 0x2a,
  map: 0x25,
  set: 0x7e,
  push: 0x3e,
  attributes: 0x7c,
  verbatim: 0x3d,
  blobError: 0x21,
} as const;

/**
 * Counts the replies or commands in a RESP stream without decoding or buffering them. Push messages are not counted.
 */
export class MessageCounter {
  /** The number of complete messages so far. */
  total = 0;
  /** Whether the stream is at a message boundary. Push messages count here. */
  isBetween = true;
  #type = 0;
  #number = 0;
  #isNegative = false;
  /** Remaining bytes of the current bulk string, including CRLF. */
  #stringBytes = 0;
  /** Remaining elements of the current message. */
  #missing = 1;
  #isPush = false;

  /** Reads until {@link total} reaches `until` or the bytes run out. Returns the offset where it stopped. */
  read(bytes: Uint8Array, from: number = 0, until: number = Infinity): number {
    let at = from;
    while (at < bytes.length && this.total < until) at = this.#readNext(bytes, at);
    return at;
  }

  /**
   * Reads to the end of one message or push message, or until the bytes run out. Returns the offset where it stopped.
   */
  readOne(bytes: Uint8Array, from: number): number {
    let at = from;
    do at = this.#readNext(bytes, at);
    while (at < bytes.length && !this.isBetween);
    return at;
  }

  #readNext(bytes: Uint8Array, from: number): number {
    return this.#stringBytes > 0 ? this.#skipString(bytes, from) : this.#readLine(bytes, from);
  }

  #skipString(bytes: Uint8Array, from: number): number {
    const skipped = Math.min(this.#stringBytes, bytes.length - from);
    this.#stringBytes -= skipped;
    if (this.#stringBytes === 0) this.#addMissing(-1);
    return from + skipped;
  }

  #readLine(bytes: Uint8Array, from: number): number {
    let at = from;
    this.isBetween = false;
    if (this.#type === 0) this.#type = bytes[at++] ?? 0;
    for (; at < bytes.length; at++) {
      const byte = bytes[at] ?? 0;
      if (byte === LF) {
        this.#endLine();
        return at + 1;
      }
      if (byte >= zero) this.#number = this.#number * 10 + byte - zero;
      else if (byte === minus) this.#isNegative = true;
    }
    return at;
  }

  #endLine(): void {
    const count = this.#isNegative ? 0 : this.#number;
    const isNull = this.#isNegative;
    const known = this.#type;
    this.#type = 0;
    this.#number = 0;
    this.#isNegative = false;
    switch (known) {
      case type.string:
      case type.verbatim:
      case type.blobError:
        if (isNull) this.#addMissing(-1);
        else this.#stringBytes = count + 2;
        return;
      case type.push:
        this.#isPush = true;
        return this.#addMissing(count - 1);
      case type.array:
      case type.set:
        return this.#addMissing(count - 1);
      case type.map:
        return this.#addMissing(2 * count - 1);
      case type.attributes:
        // Attributes belong to the value that follows.
        return this.#addMissing(2 * count);
      default:
        return this.#addMissing(-1);
    }
  }

  #addMissing(more: number): void {
    this.#missing += more;
    if (this.#missing > 0) return;
    if (!this.#isPush) this.total++;
    this.#missing = 1;
    this.#isPush = false;
    this.isBetween = true;
  }
}
