import { GlideClientConfiguration, type GlideString } from '@valkey/valkey-glide';

const { Exact: exact, Pattern: pattern } = GlideClientConfiguration.PubSubChannelModes;

type Channels = NonNullable<GlideClientConfiguration['pubsubSubscriptions']>['channelsAndPatterns'];

/** The database and the subscriptions of a program, which each new connection is told again. */
export class Session {
  #database: number | undefined;
  readonly #subscribed: readonly [Set<string>, Set<string>];

  constructor(database: number | undefined, channels: Channels = {}) {
    this.#database = database;
    this.#subscribed = [new Set(channels[exact]), new Set(channels[pattern])];
  }

  get database(): number | undefined {
    return this.#database;
  }

  get channels(): Channels {
    const [channels, patterns] = this.#subscribed;
    return { [exact]: new Set(channels), [pattern]: new Set(patterns) };
  }

  choose(database: number): void {
    this.#database = database;
  }

  reset(): void {
    this.#database = 0;
    for (const subscribed of this.#subscribed) subscribed.clear();
  }

  /** `SUBSCRIBE` and its kin. Without channels, `UNSUBSCRIBE` is meant for all. */
  note(command: string, channels: readonly GlideString[]): void {
    const subscribed = this.#subscribed[/^p/i.test(command) ? pattern : exact];
    const isEnd = /^p?un/i.test(command);
    if (isEnd && channels.length === 0) subscribed.clear();
    for (const channel of channels.map(String)) {
      if (isEnd) subscribed.delete(channel);
      else subscribed.add(channel);
    }
  }
}
