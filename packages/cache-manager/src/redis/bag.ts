/** An item of a {@link Bag}. */
export interface Bagged {
  /** Its index in the bag. */
  place: number;
}

/**
 * Some items, in no order. A `Set` that changes with every request leaves a chain of old tables with all that was in them,
 * which grows until the next full garbage collection.
 */
export class Bag<T extends Bagged> {
  readonly items: T[] = [];

  add(item: T): void {
    item.place = this.items.push(item) - 1;
  }

  delete(item: T): void {
    const { place } = item;
    if (this.items[place] !== item) return;
    const last = this.items.pop();
    if (last === undefined || last === item) return;
    this.items[place] = last;
    last.place = place;
  }
}
