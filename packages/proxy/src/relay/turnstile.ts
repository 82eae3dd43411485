/** How many clients may connect to servers at the same time. */
const width = 8;

/** Connects a client. */
export type Go = () => void;

/**
 * Limits how many clients connect at the same time. After a failover all clients want to connect at once, and without a
 * limit none would be served before the last one.
 *
 * Subscribers go first, and everybody else waits for them: otherwise they would miss what the others publish. Next are those
 * that have sent something.
 */
export class Turnstile {
  readonly #subscribers = new Set<Go>();
  readonly #hurried = new Set<Go>();
  readonly #others = new Set<Go>();
  /** The clients that are connecting, and whether each is a subscriber. */
  readonly #inside = new Map<Go, boolean>();

  /** Calls `go` when there is a place. The caller frees it with {@link left}. */
  enter(go: Go, isSubscriber: boolean): void {
    (isSubscriber ? this.#subscribers : this.#others).add(go);
    // All clients of a failover have to be queued before the first one connects.
    queueMicrotask(() => this.#next());
  }

  /** The client has sent something: if it still waits, it goes before the others. */
  hurry(go: Go): void {
    if (this.#others.delete(go)) this.#hurried.add(go);
  }

  /** The client no longer waits. */
  giveUp(go: Go): void {
    for (const queue of [this.#subscribers, this.#hurried, this.#others]) queue.delete(go);
  }

  left(go: Go): void {
    this.#inside.delete(go);
    this.#next();
  }

  #next(): void {
    for (const queue of [this.#subscribers, this.#hurried, this.#others]) {
      const isSubscriber = queue === this.#subscribers;
      for (const go of queue) {
        if (this.#inside.size >= width) return;
        if (!isSubscriber && [...this.#inside.values()].includes(true)) return;
        this.#inside.set(go, isSubscriber);
        queue.delete(go);
        go();
      }
    }
  }
}
