import { type ClientOptions, plainOptions } from './client-options.ts';
import { withKeys } from './keys.ts';
import type { DifferentialClient, Args } from './types.ts';

/** What all programs on one side share. */
export interface SideContext {
  connect(options: ClientOptions): Promise<DifferentialClient>;
  /** A second client, shared by all programs. */
  readonly other: DifferentialClient;
  /** Whether this is the side with the plain client and the server that never fails. */
  readonly isReference: boolean;
}

/**
 * One side of a running program, either the plain client or the client under test: the client itself, and any
 * temporary extra clients.
 */
export class ProgramSession {
  client: DifferentialClient;
  /** The database of `client`. */
  db: number;
  /** Waits a short random time between two commands. */
  readonly pause: () => Promise<void>;
  readonly #side: SideContext;
  readonly #prefix: string;
  readonly #options: ClientOptions;
  readonly #extraClients = new Set<DifferentialClient>();
  #uniqueKeys = 0;

  private constructor(
    side: SideContext,
    prefix: string,
    options: ClientOptions,
    pause: () => Promise<void>,
    client: DifferentialClient,
  ) {
    this.#side = side;
    this.#prefix = prefix;
    this.#options = options;
    this.db = options.database ?? 0;
    this.pause = pause;
    this.client = client;
  }

  static async start(
    side: SideContext,
    prefix: string,
    programOptions: ClientOptions,
    pause: () => Promise<void>,
  ): Promise<ProgramSession> {
    const options = side.isReference ? plainOptions(programOptions) : programOptions;
    return new ProgramSession(side, prefix, options, pause, await side.connect(options));
  }

  get other(): DifferentialClient {
    return this.#side.other;
  }

  get isReference(): boolean {
    return this.#side.isReference;
  }

  connect(): Promise<DifferentialClient> {
    return this.#side.connect(this.#options);
  }

  /** Resolves the keys in `args`. The shared client has no `keyPrefix`, so it needs the full key names. */
  withKeys(args: Args, by: 'client' | 'other' = 'client'): Args {
    const keyPrefix = by === 'other' ? (this.#options.keyPrefix ?? '') : '';
    return withKeys(args, keyPrefix + this.#prefix);
  }

  /** A key that no other step uses. */
  uniqueKey(name: string): string {
    return `${this.#prefix}${name}${this.#uniqueKeys++}`;
  }

  /** Connects another client to the same database. It is destroyed when the program ends. */
  async extraClient(): Promise<DifferentialClient> {
    const client = await this.connect();
    this.#extraClients.add(client);
    if (this.#hasChangedDb) await client.command('SELECT', String(this.db));
    return client;
  }

  destroyExtra(client: DifferentialClient): void {
    if (this.#extraClients.delete(client)) client.destroy();
  }

  /** Continues with another client, in the same database. */
  async replace(client: DifferentialClient): Promise<void> {
    this.client = client;
    if (this.#hasChangedDb) await this.select(this.db);
  }

  async select(db: number): Promise<void> {
    this.db = db;
    await this.client.command('SELECT', String(db));
  }

  end(): void {
    for (const extraClient of this.#extraClients) this.destroyExtra(extraClient);
    this.client.destroy();
  }

  get #hasChangedDb(): boolean {
    return this.db !== (this.#options.database ?? 0);
  }
}

/** Retries a failing call for about five seconds, as an application that must continue would. */
export async function retry<T>(run: () => Promise<T>): Promise<T> {
  for (let triesLeft = 100; ; triesLeft--) {
    try {
      return await run();
    } catch (error) {
      if (triesLeft === 0) throw error;
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  }
}
