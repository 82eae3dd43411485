const concurrency = 8;

/** Identifies a client. */
type Client = object;

interface Entry {
  readonly start: () => void;
  readonly isSubscriber: boolean;
}

/**
 * Limits how many clients connect to servers at once. After a failover all of them dial together, and without a limit none
 * would be served before the last one.
 *
 * Subscribers go first and all others wait for them, so that they miss nothing that the others publish. Clients with a
 * waiting command go next.
 */
export class DialQueue {
  readonly #subscribers = new Map<Client, Entry>();
  readonly #active = new Map<Client, Entry>();
  readonly #idle = new Map<Client, Entry>();
  readonly #running = new Set<Entry>();

  /** Runs `dial` when it is the client's turn. Never settles if the client is removed before that. */
  run(client: Client, dial: () => Promise<void>, isSubscriber: boolean): Promise<void> {
    return new Promise((resolve) => {
      const entry: Entry = { isSubscriber, start: () => resolve(dial().finally(() => this.#finish(entry))) };
      (isSubscriber ? this.#subscribers : this.#idle).set(client, entry);
      // All clients of a failover must be queued before the first one starts.
      process.nextTick(() => this.#startNext());
    });
  }

  /** The client has sent a command. */
  prioritize(client: Client): void {
    const entry = this.#idle.get(client);
    if (entry && this.#idle.delete(client)) this.#active.set(client, entry);
  }

  remove(client: Client): void {
    for (const queue of [this.#subscribers, this.#active, this.#idle]) queue.delete(client);
  }

  #finish(entry: Entry): void {
    this.#running.delete(entry);
    // A subscriber sends its SUBSCRIBE right after its dial.
    setImmediate(() => this.#startNext());
  }

  #startNext(): void {
    for (const queue of [this.#subscribers, this.#active, this.#idle]) {
      for (const [client, entry] of queue) {
        if (this.#running.size >= concurrency) return;
        if (!entry.isSubscriber && [...this.#running].some(({ isSubscriber }) => isSubscriber)) return;
        queue.delete(client);
        this.#running.add(entry);
        entry.start();
      }
    }
  }
}
