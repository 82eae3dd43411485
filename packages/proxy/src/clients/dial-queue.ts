const concurrency = 8;

/** Identifies a client. */
type Client = object;

interface Entry {
  readonly start: () => void;
  readonly isSubscriber: boolean;
}

/**
 * - `subscriber`, `client`: the dial follows a failover or an outage.
 * - `new`: nothing has failed, so the dial waits only for subscribers.
 */
export type DialKind = 'subscriber' | 'client' | 'new';

/**
 * Limits how many clients connect concurrently after a failover, when all of them reconnect at once. Without a
 * limit, the first client would be served only after the last one had connected.
 *
 * Subscribers connect first and all other clients wait for them, so that subscribers miss no message that those clients
 * publish. Clients with a queued command connect next, and idle clients last.
 */
export class DialQueue {
  readonly #subscribers = new Map<Client, Entry>();
  readonly #active = new Map<Client, Entry>();
  readonly #idle = new Map<Client, Entry>();
  readonly #new = new Set<() => void>();
  readonly #running = new Set<Entry>();

  /** Queues `dial` and runs it when a slot is free. The promise never settles if the client is removed first. */
  run(client: Client, dial: () => Promise<void>, kind: DialKind): Promise<void> {
    return new Promise((resolve) => {
      const isSubscriber = kind === 'subscriber';
      const entry: Entry = { isSubscriber, start: () => resolve(dial().finally(() => this.#finish(entry))) };
      if (kind === 'new') this.#new.add(() => resolve(dial()));
      else (isSubscriber ? this.#subscribers : this.#idle).set(client, entry);
      // Start in the next tick, so that all clients affected by a failover are queued and prioritized first.
      process.nextTick(() => this.#startNext());
    });
  }

  /** Moves a client that has sent a command ahead of the idle clients. */
  prioritize(client: Client): void {
    const entry = this.#idle.get(client);
    if (entry && this.#idle.delete(client)) this.#active.set(client, entry);
  }

  remove(client: Client): void {
    for (const queue of [this.#subscribers, this.#active, this.#idle]) queue.delete(client);
  }

  #finish(entry: Entry): void {
    this.#running.delete(entry);
    // Defer the next dial, so that a subscriber can send its SUBSCRIBE first.
    setImmediate(() => this.#startNext());
  }

  #startNext(): void {
    this.#startLimited();
    if (this.#subscribers.size > 0 || this.#isSubscribing) return;
    for (const start of this.#new) if (this.#new.delete(start)) start();
  }

  get #isSubscribing(): boolean {
    return [...this.#running].some(({ isSubscriber }) => isSubscriber);
  }

  #startLimited(): void {
    for (const queue of [this.#subscribers, this.#active, this.#idle]) {
      for (const [client, entry] of queue) {
        if (this.#running.size >= concurrency) return;
        if (!entry.isSubscriber && this.#isSubscribing) return;
        queue.delete(client);
        this.#running.add(entry);
        entry.start();
      }
    }
  }
}
