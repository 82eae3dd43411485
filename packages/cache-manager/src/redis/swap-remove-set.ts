/** An item of a {@link SwapRemoveSet}. */
export interface Indexed {
  /** The item's position in the set. */
  index: number;
}

/**
 * An unordered set backed by an array. A native `Set` that changes on every request retains its old hash tables, and
 * the items in them, until the next full garbage collection.
 */
export class SwapRemoveSet<T extends Indexed> {
  readonly items: T[] = [];

  add(item: T): void {
    item.index = this.items.push(item) - 1;
  }

  delete(item: T): void {
    const { index } = item;
    if (this.items[index] !== item) return;
    const last = this.items.pop();
    if (last === undefined || last === item) return;
    this.items[index] = last;
    last.index = index;
  }
}
