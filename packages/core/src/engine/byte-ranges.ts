/** Collects ranges of buffers for one write. Adjacent ranges are merged, so that usually nothing is copied. */
export class ByteRanges {
  #parts: Buffer[] = [];
  #source: Buffer | undefined;
  #from = 0;
  #to = 0;

  add(source: Buffer, from: number = 0, to: number = source.length): void {
    if (source !== this.#source || from !== this.#to) {
      const range = this.#takeRange();
      if (range) this.#parts.push(range);
      this.#source = source;
      this.#from = from;
    }
    this.#to = to;
  }

  /** Removes the collected ranges and returns them as one buffer. */
  take(): Buffer | undefined {
    const range = this.#takeRange();
    if (this.#parts.length === 0) return range;
    const parts = range ? [...this.#parts, range] : this.#parts;
    this.#parts = [];
    return Buffer.concat(parts);
  }

  #takeRange(): Buffer | undefined {
    const source = this.#source;
    this.#source = undefined;
    if (!source || this.#from === this.#to) return undefined;
    return this.#to - this.#from === source.length ? source : source.subarray(this.#from, this.#to);
  }
}
