import { withKeys } from './keys.ts';
import type { TwinClient, Words } from './types.ts';

/** The parts that the programs of one side share. */
export interface Place {
  connect(): Promise<TwinClient>;
  /** A client that all programs use beside their own. */
  readonly other: TwinClient;
  /** Whether this is the side whose server never fails. */
  readonly isSteady: boolean;
}

/** One side of a program: its client, and others that it needs for a while. */
export class Session {
  client: TwinClient;
  /** The database of `client`. */
  db: number = 0;
  /** Lets some time pass between two commands. */
  readonly pause: () => Promise<void>;
  readonly #place: Place;
  readonly #prefix: string;
  readonly #guests = new Set<TwinClient>();
  #groups = 0;

  private constructor(place: Place, prefix: string, pause: () => Promise<void>, client: TwinClient) {
    this.#place = place;
    this.#prefix = prefix;
    this.pause = pause;
    this.client = client;
  }

  static async start(place: Place, prefix: string, pause: () => Promise<void>): Promise<Session> {
    return new Session(place, prefix, pause, await place.connect());
  }

  get other(): TwinClient {
    return this.#place.other;
  }

  get isSteady(): boolean {
    return this.#place.isSteady;
  }

  connect(): Promise<TwinClient> {
    return this.#place.connect();
  }

  named(words: Words): Words {
    return withKeys(words, this.#prefix);
  }

  /** A key that no other step uses. */
  fresh(name: string): string {
    return `${this.#prefix}${name}${this.#groups++}`;
  }

  /** One more client, in the same database. It is ended with the program. */
  async guest(): Promise<TwinClient> {
    const client = await this.#place.connect();
    this.#guests.add(client);
    if (this.db !== 0) await client.command('SELECT', String(this.db));
    return client;
  }

  /** Ends a client of {@link guest} now. */
  dismiss(client: TwinClient): void {
    if (this.#guests.delete(client)) client.destroy();
  }

  /** Goes on with another client, in the same database. */
  async replace(client: TwinClient): Promise<void> {
    this.client = client;
    if (this.db !== 0) await this.select(this.db);
  }

  async select(db: number): Promise<void> {
    this.db = db;
    await this.client.command('SELECT', String(db));
  }

  end(): void {
    for (const guest of this.#guests) this.dismiss(guest);
    this.client.destroy();
  }
}
