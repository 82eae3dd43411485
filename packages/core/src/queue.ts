/** A first-in, first-out queue. `Array.shift()` takes linear time on long arrays. */
export class Queue<Item> {
  #items: (Item | undefined)[] = [];
  #head = 0;

  get length(): number {
    return this.#items.length - this.#head;
  }

  peek(): Item | undefined {
    return this.#items[this.#head];
  }

  at(index: number): Item | undefined {
    return this.#items[this.#head + index];
  }

  set(index: number, item: Item): void {
    this.#items[this.#head + index] = item;
  }

  /** The time that this takes does not depend on the number of later items. */
  remove(index: number, count: number): void {
    const [items, head] = [this.#items, this.#head];
    // `copyWithin()` is many times slower on an array.
    for (let at = head + index - 1; at >= head; at--) items[at + count] = items[at];
    for (let removed = 0; removed < count; removed++) this.shift();
  }

  push(item: Item): void {
    this.#items.push(item);
  }

  shift(): Item | undefined {
    const item = this.#items[this.#head];
    if (item === undefined) return undefined;
    this.#items[this.#head++] = undefined;
    if (this.#head >= 1024 && this.#head * 2 >= this.#items.length) this.#reset(this.toArray());
    return item;
  }

  prepend(items: readonly Item[]): void {
    this.#reset([...items, ...this.toArray()]);
  }

  toArray(): Item[] {
    return this.#items.slice(this.#head) as Item[];
  }

  /** Removes and returns all items. */
  takeAll(): Item[] {
    const items = this.toArray();
    this.#reset([]);
    return items;
  }

  #reset(items: Item[]): void {
    this.#items = items;
    this.#head = 0;
  }
}
