/** As many as a server's publish gate remembers. After a failover, that gate waits for channels that were left. */
const maxIdleChannels = 1000;

/** Unsubscribes from the least recently used reply channels that have no open request. */
export class ReplyChannels {
  readonly #requests = new Map<string, number>();
  readonly #idle = new Set<string>();
  readonly #leaving = new Map<string, Promise<unknown>>();

  /** Calls `send` after any pending `UNSUBSCRIBE`, which a reconnect could reorder with the request's `SUBSCRIBE`. */
  begin(channel: string, send: () => void): void {
    this.#requests.set(channel, (this.#requests.get(channel) ?? 0) + 1);
    this.#idle.delete(channel);
    const leaving = this.#leaving.get(channel);
    if (leaving) void leaving.then(send);
    else send();
  }

  end(channel: string): void {
    const count = (this.#requests.get(channel) ?? 0) - 1;
    if (count > 0) return void this.#requests.set(channel, count);
    this.#requests.delete(channel);
    if (!this.#leaving.has(channel)) this.#idle.add(channel);
  }

  /** `unsubscribe` must not reject. */
  trim(unsubscribe: (channel: string) => Promise<void>): void {
    for (const channel of this.#idle) {
      if (this.#idle.size <= maxIdleChannels) return;
      this.#idle.delete(channel);
      const leaving = unsubscribe(channel).then(() => this.#leaving.delete(channel));
      this.#leaving.set(channel, leaving);
    }
  }
}
