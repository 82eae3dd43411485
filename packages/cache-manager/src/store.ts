import { createResolver, isResolver, SwitchmasterError, type Resolver } from '@switchmaster/core';
import { validate } from '@switchmaster/core/internal';
import type { Breaker } from './breaker/breaker.ts';
import { connectionOf, type CacheClient, type Connection } from './redis/client.ts';
import { isLasting, whyNoMaster } from './why-no-master.ts';
import { Entries, type Write } from './entries.ts';
import { Guard } from './breaker/guard.ts';
import { Journal } from './journal/journal.ts';
import { checkNamespace } from './layout/keys.ts';
import { layouts, type Layout } from './layout/layout.ts';
import { warnOfKeyv6 } from './keyv-version.ts';
import { NotSent } from './redis/link.ts';
import { Memory } from './memory.ts';
import { checkStoreOptions, type StoreOptions } from './options.ts';
import { connectOwn } from './redis/own-client.ts';
import { StoreEmitter, type StoreEvents } from './store-events.ts';
import { untilAborted } from './until-aborted.ts';

/** What a store has done since it was made. */
export interface StoreStats {
  readonly state: Breaker['state'];
  readonly hits: number;
  readonly misses: number;
  /** Hits from memory while Redis did not answer. `hits` has them as well. */
  readonly stale: number;
  /** Operations that Redis did not answer in time, or refused. */
  readonly failures: number;
  /** Operations that were answered at once, because the breaker was not closed. */
  readonly bypassed: number;
  /** Keys that wait to be deleted (again). Until then they are misses. */
  readonly journal: number;
  /** Keys of the journal that were deleted (again). */
  readonly replayed: number;
}

/** One entry of {@link SwitchmasterStore.setMany}. */
export interface StoreEntry {
  readonly key: string;
  readonly value: string;
  /** In milliseconds, as in {@link SwitchmasterStore.set}. */
  readonly ttl?: number | undefined;
}

/**
 * The Keyv 5 adapter that `createStore()` wraps. No method rejects: a failed read is a miss, and a failed write
 * returns `false`. Each ends within its deadline.
 */
export class SwitchmasterStore {
  /** Keyv reads it before it iterates. */
  readonly opts: { dialect: string; [name: string]: unknown } = { dialect: 'redis' };

  readonly #standardNamespace: string;
  readonly #resolver: Resolver | undefined;
  readonly #ownsResolver: boolean;
  readonly #ownsClient: boolean;
  readonly #journal: Journal;
  readonly #layout: Layout;
  readonly #guard: Guard;
  readonly #entries: Entries;
  readonly #emitter = new StoreEmitter();
  #namespace: string;
  #client: CacheClient | undefined;
  #hasWarned = false;
  #hasRefusedTtl = false;
  #disconnected: Promise<void> | undefined;

  constructor(options: StoreOptions) {
    const { resolver, client, layout: layoutName, ...checked } = checkStoreOptions(options);
    const layout = layouts[layoutName];
    const given = client && connectionOf(client);
    this.#client = client;
    this.#standardNamespace = checked.namespace;
    this.#namespace = checked.namespace;
    this.#ownsResolver = resolver !== undefined && !isResolver(resolver);
    this.#resolver = resolver === undefined || isResolver(resolver) ? resolver : createResolver(resolver);
    this.#ownsClient = given === undefined;
    this.#journal = new Journal(checked.journal);
    this.#layout = layout;
    const memory = checked.memory && new Memory(checked.memory);
    this.#guard = new Guard(
      {
        ...checked,
        source: given ?? this.#connectOwn(),
        resolver: this.#resolver,
        journal: this.#journal,
        layout,
      },
      {
        state: (state) => {
          // Other processes may have deleted entries meanwhile that memory still has.
          if (state === 'closed') memory?.clear();
          this.#emitter.emit('state', state);
        },
        error: (error) => void this.#report(error),
      },
    );
    this.#entries = new Entries({ ...checked, guard: this.#guard, journal: this.#journal, layout, memory });
  }

  /** Set by Keyv. Nest makes `undefined` of it, which stands for the namespace of the options. */
  get namespace(): string {
    return this.#namespace;
  }

  set namespace(namespace: string | undefined) {
    this.#namespace = namespace === undefined ? this.#standardNamespace : checkNamespace(namespace);
  }

  /** Only Keyv 6 asks for it, and cache-manager 7 does not work with Keyv 6. */
  get capabilities(): undefined {
    warnOfKeyv6();
    return undefined;
  }

  /** The client that the store uses. If the store makes its own, this is `undefined` for the first moments. */
  get client(): CacheClient | undefined {
    return this.#client;
  }

  /** `closed`: all is well. `open` and `recovering`: operations wait, as long as they have time left. */
  get state(): Breaker['state'] {
    return this.#guard.state;
  }

  get stats(): StoreStats {
    const { state, counts, replayed } = this.#guard;
    return { state, ...this.#entries.counts, ...counts, journal: this.#journal.size, replayed };
  }

  /**
   * Resolves when Redis has been reached: for applications that would rather not start without.
   *
   * @throws SwitchmasterError What the resolver says at the signal's timeout, or `TIMED_OUT`.
   *
   * @example
   * await store.ready({ signal: AbortSignal.timeout(5000) });
   */
  async ready({ signal }: { readonly signal?: AbortSignal | undefined } = {}): Promise<void> {
    await this.#resolver?.master({ signal });
    await untilAborted(this.#guard.link.ready(), signal, 'the client has not connected');
  }

  get(key: string): Promise<string | undefined> {
    return this.#entries.read(this.#name(key));
  }

  async getMany(keys: readonly string[]): Promise<(string | undefined)[]> {
    return await this.#entries.readMany(keys.map((key) => this.#name(key)));
  }

  async has(key: string): Promise<boolean> {
    return await this.#entries.exists(this.#name(key));
  }

  async hasMany(keys: readonly string[]): Promise<boolean[]> {
    return await Promise.all(keys.map((key) => this.has(key)));
  }

  /** @param ttl In milliseconds from now; none or `Infinity`: for ever; 0 or less: it has expired already. */
  set(key: string, value: string, ttl?: number): Promise<boolean> {
    const ttlMs = this.#duration(ttl);
    if (ttlMs > 0) return this.#entries.write(this.#write(key, value, ttlMs));
    return this.#entries.delete([this.#name(key)], this.#prefix).then(() => true);
  }

  async setMany(entries: readonly StoreEntry[]): Promise<boolean[]> {
    const durations = entries.map(({ ttl }) => this.#duration(ttl));
    if (durations.every((ttlMs) => ttlMs > 0)) {
      const writes = entries.map(({ key, value }, at) => this.#write(key, value, durations[at]));
      return await this.#entries.writeMany(writes);
    }
    return await Promise.all(entries.map(({ key, value, ttl }) => this.set(key, value, ttl)));
  }

  delete(key: string): Promise<boolean> {
    return this.#entries.deleteOne(this.#name(key), this.#prefix);
  }

  /** Whether at least one of the keys was there. */
  async deleteMany(keys: readonly string[]): Promise<boolean> {
    if (keys.length === 0) return false;
    const names = keys.map((key) => this.#name(key));
    return (await this.#entries.delete(names, this.#prefix)) > 0;
  }

  /** Deletes the namespace, and nothing else. */
  async clear(): Promise<void> {
    await this.#entries.clear(this.#prefix);
  }

  /** All entries of a namespace. If Redis stops answering, an `error` event reports the early end. */
  async *iterator(namespace: string = this.#namespace): AsyncGenerator<[string, string], void> {
    const prefix = this.#layout.prefixOf(checkNamespace(namespace));
    for await (const [name, value] of this.#entries.list(prefix)) yield [name.slice(prefix.length), value];
  }

  /**
   * Ends the client and resolver that the store has made. Those that it was given stay open. Later reads are misses.
   * May be called again, as Nest does for each module that has the store.
   */
  async disconnect(): Promise<void> {
    this.#disconnected ??= this.#disconnect();
    await this.#disconnected;
  }

  on<Name extends keyof StoreEvents>(name: Name, listener: (event: StoreEvents[Name]) => void): this {
    this.#emitter.on(name, listener);
    return this;
  }

  off<Name extends keyof StoreEvents>(name: Name, listener: (event: StoreEvents[Name]) => void): this {
    this.#emitter.off(name, listener);
    return this;
  }

  get #prefix(): string {
    return this.#layout.prefixOf(this.#namespace);
  }

  #write(key: string, value: string, ttlMs: number = Infinity): Write {
    // Redis refuses fractions.
    const text = ttlMs === Infinity ? undefined : String(Math.ceil(ttlMs));
    return { name: this.#name(key), value, ttlMs: text };
  }

  /**
   * `Number(process.env.UNSET)` is `NaN`. The value is then kept for ever, as by `@keyv/redis`, and the mistake
   * reported once.
   */
  #duration(ttl: unknown): number {
    const ttlMs = Number(ttl ?? Infinity);
    if (!Number.isNaN(ttlMs)) return ttlMs;
    if (!this.#hasRefusedTtl) {
      this.#hasRefusedTtl = true;
      const error = validate.invalid(
        'ttl',
        'a duration in milliseconds',
        `${validate.show(ttl)}: such values never expire`,
      );
      process.emitWarning(error.message, 'SwitchmasterWarning');
      this.#emitter.emit('error', error);
    }
    return Infinity;
  }

  #name(key: string): string {
    return this.#prefix + key;
  }

  async #connectOwn(): Promise<Connection> {
    try {
      const connection = await connectOwn(this.#resolver as Resolver);
      this.#client = connection.client;
      return connection;
    } catch (error) {
      this.#emitter.emit('error', error as SwitchmasterError);
      this.#warn(error as SwitchmasterError);
      throw error;
    }
  }

  async #report(error: SwitchmasterError): Promise<void> {
    const cause = error instanceof NotSent && this.#resolver && (await whyNoMaster(this.#resolver));
    if (!cause) return this.#emitter.emit('error', error);
    const explained = new SwitchmasterError(error.code, `${error.message}: ${cause.message}`, { cause });
    if (isLasting(cause)) this.#warn(explained);
    this.#emitter.emit('error', explained);
  }

  /** Nothing is cached until the options are corrected, and there may be no listener for errors. */
  #warn({ message }: SwitchmasterError): void {
    if (!this.#hasWarned) process.emitWarning(message, 'SwitchmasterWarning');
    this.#hasWarned = true;
  }

  async #disconnect(): Promise<void> {
    await this.#guard.close();
    if (this.#ownsClient) this.#guard.link.destroy();
    if (this.#ownsResolver) await this.#resolver?.close();
  }
}
