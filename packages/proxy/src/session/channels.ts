/** A session cannot move if the names of its channels together are longer. */
const maxLength = 4 * 1024 * 1024;

/** The subscriptions of a connection. They are changed in place, since there may be very many. */
export class Channels {
  #length = 0;
  #size = 0;
  /** By the command that subscribes, in capitals. */
  readonly #names = new Map<string, Set<string>>();

  get isEmpty(): boolean {
    return this.#size === 0;
  }

  get isTooLong(): boolean {
    return this.#length > maxLength;
  }

  /** How many confirmations a command gets: one for each channel, and one at least. */
  confirmations([name = '', ...channels]: readonly string[]): number {
    return Math.max(1, channels.length || this.#of(name).size);
  }

  /** Applies a command that the server has confirmed. */
  change([name = '', ...channels]: readonly string[]): void {
    const names = this.#of(name);
    if (!/un/i.test(name)) for (const channel of channels) this.#join(names, channel);
    else for (const channel of channels.length > 0 ? channels : [...names]) this.#leave(names, channel);
  }

  clear(): void {
    this.#names.clear();
    this.#length = 0;
    this.#size = 0;
  }

  /** The commands that restore all subscriptions. */
  introduction(): string[][] {
    return [...this.#names].filter(([, { size }]) => size > 0).map(([name, names]) => [name, ...names]);
  }

  #join(names: Set<string>, channel: string): void {
    if (names.has(channel)) return;
    names.add(channel);
    this.#length += channel.length;
    this.#size++;
  }

  #leave(names: Set<string>, channel: string): void {
    if (!names.delete(channel)) return;
    this.#length -= channel.length;
    this.#size--;
  }

  #of(command: string): Set<string> {
    const subscribe = command.toUpperCase().replace('UN', '');
    const names = this.#names.get(subscribe) ?? new Set();
    this.#names.set(subscribe, names);
    return names;
  }
}
