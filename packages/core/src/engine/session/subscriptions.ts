import type { Args } from '../protocol/request.ts';

/** The channels, patterns and shard channels of a connection. */
export class Subscriptions {
  /** The total length of all channel names and patterns. */
  bytes = 0;
  #size = 0;
  /** Keyed by `SUBSCRIBE`, `PSUBSCRIBE` or `SSUBSCRIBE`. */
  readonly #names = new Map<string, Set<string>>();

  get isEmpty(): boolean {
    return this.#size === 0;
  }

  /** How many confirmations a command gets: one per channel, and at least one. */
  confirmations([command = '', ...channels]: Args): number {
    return Math.max(1, channels.length || this.#namesFor(command).size);
  }

  /** Applies a command that the server has confirmed. */
  apply([command = '', ...channels]: Args): void {
    const names = this.#namesFor(command);
    const subscribes = !/un/i.test(command);
    for (const channel of channels.length > 0 ? channels : [...names]) {
      if (names.has(channel) === subscribes) continue;
      if (subscribes) names.add(channel);
      else names.delete(channel);
      this.#size += subscribes ? 1 : -1;
      this.bytes += subscribes ? channel.length : -channel.length;
    }
  }

  clear(): void {
    this.#names.clear();
    this.bytes = this.#size = 0;
  }

  /** The commands that restore the subscriptions on a new connection. */
  toCommands(): Args[] {
    return [...this.#names].filter(([, { size }]) => size > 0).map(([command, names]) => [command, ...names]);
  }

  #namesFor(command: string): Set<string> {
    const subscribe = command.toUpperCase().replace('UN', '');
    const names = this.#names.get(subscribe) ?? new Set();
    this.#names.set(subscribe, names);
    return names;
  }
}
