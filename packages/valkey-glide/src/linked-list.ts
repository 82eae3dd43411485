/** A member of a {@link LinkedList}. */
class Link<Value> {
  previous: Link<Value> = this;
  next: Link<Value> = this;
  readonly value: Value;

  constructor(value: Value) {
    this.value = value;
  }

  /** Does nothing if it was removed before. */
  remove(): void {
    this.previous.next = this.next;
    this.next.previous = this.previous;
    this.previous = this.next = this;
  }
}

/** A queue from which any member can be removed. The discarded tables of a busy `Set` would keep finished calls in memory. */
export class LinkedList<Value> {
  readonly #end = new Link<Value | undefined>(undefined);

  get first(): Value | undefined {
    return this.#end.next.value;
  }

  push(value: Value): { remove(): void } {
    const link = new Link<Value | undefined>(value);
    link.previous = this.#end.previous;
    link.next = this.#end;
    this.#end.previous = link.previous.next = link;
    return link;
  }

  removeFirst(): void {
    this.#end.next.remove();
  }
}
