interface Holder {
  value: string | undefined;
}

const maxBytes = 16 * 1024 * 1024;
/** The worst case. V8 uses one byte per character for Latin-1 strings. */
const bytesPerCharacter = 2;
const bytesPerHolder = 128;

/** Bounds the memory of the values that recent writes refer to. When it is full, the older half is dropped. */
export class RecentValues {
  #current: Holder[] = [];
  #previous: Holder[] = [];
  #currentBytes = 0;

  /** Sets `holder.value`, until newer values need the memory. */
  keep(holder: Holder, value: string): void {
    const bytes = bytesPerHolder + bytesPerCharacter * value.length;
    if (bytes > maxBytes / 2) return;
    if (this.#currentBytes + bytes > maxBytes / 2) this.#dropOlderHalf();
    this.#currentBytes += bytes;
    this.#current.push(holder);
    holder.value = value;
  }

  clear(): void {
    this.#dropOlderHalf();
    this.#dropOlderHalf();
  }

  #dropOlderHalf(): void {
    for (const holder of this.#previous) holder.value = undefined;
    this.#previous = this.#current;
    this.#current = [];
    this.#currentBytes = 0;
  }
}
