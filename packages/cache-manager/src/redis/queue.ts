/** The array is compacted only after this many items have been removed. */
const minCompactionSize = 32;

/** A FIFO queue. `Array.prototype.shift()` is O(n) on large arrays. */
export class Queue<T> {
  #items: (T | undefined)[] = [];
  #head = 0;

  get size(): number {
    return this.#items.length - this.#head;
  }

  push(item: T): void {
    this.#items.push(item);
  }

  /** Returns `item` to the front of the queue, after any items for which `comesBefore` is true. */
  putBack(item: T, comesBefore: (other: T, item: T) => boolean): void {
    if (this.#head === 0) this.#items.unshift(item);
    else this.#head--;
    let at = this.#head;
    for (let next = this.#items[at + 1]; next !== undefined && comesBefore(next, item); at++) {
      this.#items[at] = next;
      next = this.#items[at + 2];
    }
    this.#items[at] = item;
  }

  shift(): T | undefined {
    if (this.size === 0) return undefined;
    const item = this.#items[this.#head];
    this.#items[this.#head++] = undefined;
    if (this.#head >= minCompactionSize && this.#head * 2 > this.#items.length) {
      this.#items.splice(0, this.#head);
      this.#head = 0;
    }
    return item;
  }

  /** Removes and returns the items that `isWanted` accepts. */
  take(isWanted: (item: T) => boolean): T[] {
    const taken: T[] = [];
    const kept: T[] = [];
    for (const item of this.#items) if (item !== undefined) (isWanted(item) ? taken : kept).push(item);
    this.#items = kept;
    this.#head = 0;
    return taken;
  }
}
