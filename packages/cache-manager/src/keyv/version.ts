// `keyv` is a peer dependency, so its version is the application's. This file has what differs between 5 and 6.

import * as library from 'keyv';
import type { Keyv, KeyvValue } from 'keyv';
import { SwitchmasterError } from '@switchmaster/core';
import { warn } from '@switchmaster/core/internal';
import { installedMajorOf } from './installed-major.ts';
import { readEntry, writeEntry, writePlainEntry } from '../layout/keyv-entry.ts';
import type { StoreOptions } from '../options/options.ts';

/** What the store needs of the application's Keyv. */
export interface KeyvVersion {
  readonly major: 5 | 6;
  /** The base class of the Keyv that `createStore()` returns. */
  readonly Base: new (store: object, options: StoreOptions) => Keyv;
  /** The TTL that overrides a Keyv's default with no expiry. */
  readonly noExpiry: number;
  /** The TTL to pass on if a caller has passed 0. */
  zeroTtl(): number;
  /** Calls `listener` whenever a Keyv takes a store, which may be during its constructor. */
  onStore(listener: (store: object, keyv: Keyv) => void): void;
  /** The options of a Keyv that is taking a store. */
  optionsOf(keyv: Keyv): { readonly ttl?: number | undefined; readonly throwOnErrors?: boolean };
  /** Whether the Keyv passes on the rejections of its store, even if it has an `error` listener. */
  throwsOnErrors(keyv: Keyv): boolean;
  setThrowOnErrors(keyv: Keyv): void;
  addsPrefix(keyv: Keyv): boolean;
  beforeSet(keyv: Keyv, hook: (write: { readonly key: unknown; ttl?: number }) => void): void;
  encode(keyv: Keyv, value: unknown): Promise<unknown>;
  decode(keyv: Keyv, text: string): Promise<{ readonly expires?: unknown } | undefined>;
}

/** The members that only Keyv 5 has. */
interface Keyv5 extends Omit<Keyv, 'hooks'> {
  readonly opts: ReturnType<KeyvVersion['optionsOf']> & { readonly useKeyPrefix?: boolean };
  readonly hooks: { addHandler(name: string, hook: unknown): void };
  readonly deserialize?: (text: string) => ReturnType<KeyvVersion['decode']>;
  throwOnErrors: boolean;
  serializeData(entry: object): Promise<unknown>;
  deserializeData(text: string): Promise<unknown>;
}

const usersOf = { 5: 'cache-manager 6 or 7, or Cacheable 2', 6: 'cache-manager 8, or Cacheable 3 or later' };

const as5 = (keyv: Keyv): Keyv5 => keyv as unknown as Keyv5;

function keyv5(): KeyvVersion {
  class Base extends library.Keyv {
    constructor(store: object, { namespace, layout }: StoreOptions) {
      super({
        store,
        // Nest applies its CacheModule's `namespace` only to a Keyv that has none. So pass `undefined` here if
        // the option is not set; the store applies the default namespace itself.
        namespace,
        // The store adds the namespace. With Keyv's prefix as well, the keys would differ from those of @keyv/redis.
        useKeyPrefix: false,
        deserialize: readEntry,
        // Plain JSON has no bigints, so that layout keeps the serializer that rejects them.
        ...(layout !== 'json' && { serialize: writeEntry }),
      });
    }

    /** A value that is no entry misses alone. Keyv would fail a whole batch. */
    async deserializeData(text: string): Promise<unknown> {
      try {
        return (await as5(library.Keyv.prototype).deserializeData.call(this, text)) ?? undefined;
      } catch (error) {
        this.emit('error', error);
        if (as5(this).throwOnErrors) throw error;
        return undefined;
      }
    }
  }
  refuseSettings(Base, {
    serialization: '`serialize` and `deserialize`',
    throwOnEmitError: '`throwOnErrors`',
  });

  return {
    major: 5,
    Base,
    noExpiry: 0,
    zeroTtl: () => 0,
    // Both the constructor and the `store` setter call this private method.
    onStore: (listener) => after('_isValidStorageAdapter', (keyv, store) => listener(store as object, keyv)),
    // The constructor has not copied them from `opts` yet.
    optionsOf: (keyv) => as5(keyv).opts,
    throwsOnErrors: (keyv) => as5(keyv).throwOnErrors,
    setThrowOnErrors: (keyv) => void (as5(keyv).throwOnErrors = true),
    addsPrefix: (keyv) => as5(keyv).opts.useKeyPrefix !== false,
    beforeSet: (keyv, hook) => as5(keyv).hooks.addHandler('preSet', hook),
    encode: (keyv, value) => as5(keyv).serializeData({ value }),
    decode: async (keyv, text) => await as5(keyv).deserialize?.(text),
  };
}

function keyv6(): KeyvVersion {
  const encodingErrors = new WeakSet<object>();

  class Base extends library.Keyv {
    #namespace: string | undefined;

    constructor(store: object, { namespace, layout }: StoreOptions) {
      const serialization = { stringify: layout === 'json' ? writePlainEntry : writeEntry, parse: readEntry };
      // To check the expiry, Keyv's `has()` would read the key, which counts as a miss. `decode()` checks it instead.
      super({ store, namespace: namespace ?? undefined, serialization, checkExpired: false });
      this.#namespace = namespace ?? undefined;
    }

    /** Keyv would return the bridge that it has put around the store. */
    override get store(): Keyv['store'] {
      return bridged(super.store) as Keyv['store'];
    }

    override set store(store: Keyv['store']) {
      super.store = store;
    }

    /** Keyv would return the store's default, and Nest would then not apply its CacheModule's `namespace`. */
    override get namespace(): string | undefined {
      return this.#namespace;
    }

    override set namespace(namespace: string | undefined) {
      super.namespace = namespace;
      this.#namespace = namespace;
    }

    /**
     * A Keyv 5 reads `opts` when it takes a store, so this refuses to be one. The property also has to exist, or
     * @nestjs/cache-manager 3.1.3 would not recognize a Keyv, and would put its own around this one.
     */
    get opts(): never {
      return refuseToBeStore(5);
    }

    /** cache-manager before 7.2.12 passes `raw`. Without it, its `wrap()` would never hit. */
    override get(key: string | string[], options?: { readonly raw: boolean }): never {
      if (!options?.raw) return super.get(key as string) as never;
      return (Array.isArray(key) ? this.getManyRaw(key) : this.getRaw(key)) as never;
    }

    /** A value that is no entry misses alone. Keyv would fail a whole batch for `null`, or if nobody listens for errors. */
    override async decode<Value>(text: unknown): Promise<KeyvValue<Value> | undefined> {
      try {
        const entry = (await super.decode<Value>(text)) ?? undefined;
        return Date.now() > (entry?.expires ?? Infinity) ? undefined : entry;
      } catch (error) {
        if (this.throwOnEmitError) throw error;
        return undefined;
      }
    }

    override async encode<Value>(entry: KeyvValue<Value>): Promise<unknown> {
      try {
        return await super.encode(entry);
      } catch (error) {
        if (Error.isError(error)) encodingErrors.add(error);
        throw error;
      }
    }

    /** The store never sees a value that cannot be serialized, so the old one stays. Its caller must learn of that. */
    override emit(event: string | symbol, ...args: unknown[]): boolean {
      if (event === 'error' && encodingErrors.has(args[0] as object)) throw args[0];
      return super.emit(event, ...args);
    }

    /** With an `error` listener, which cache-manager 8 adds, Keyv's iterator ends after a failure as if it were complete. */
    override async *iterator(): ReturnType<Keyv['iterator']> {
      for await (const [key, text] of this.store.iterator?.() ?? []) {
        const entry = await this.decode(text);
        if (entry) yield [key as string, entry.value];
      }
    }
  }
  const serialization = '`serialization`';
  refuseSettings(Base, {
    serialize: serialization,
    deserialize: serialization,
    throwOnErrors: '`throwOnEmitError`',
    useKeyPrefix: 'the option `keyPrefix`',
  });

  let zeroTtl: number | undefined;
  return {
    major: 6,
    Base,
    noExpiry: Infinity,
    zeroTtl: () => (zeroTtl ??= zeroTtlBeside(installedMajorOf('cache-manager'))),
    // The constructor calls this method last, once it has its store.
    onStore: (listener) => after('setTtl', (keyv) => listener(bridged(keyv.store), keyv)),
    optionsOf: (keyv) => ({ ttl: keyv.ttl, throwOnErrors: keyv.throwOnEmitError }),
    throwsOnErrors: (keyv) => keyv.throwOnEmitError,
    setThrowOnErrors: (keyv) => void (keyv.throwOnEmitError = true),
    addsPrefix: () => false,
    beforeSet: (keyv, hook) => void keyv.onHook('before:set', hook),
    encode: (keyv, value) => keyv.encode({ value }),
    // The store also needs the expiry of an expired entry.
    decode: (keyv, text) => (keyv instanceof Base ? library.Keyv.prototype : keyv).decode.call(keyv, text),
  };
}

function bridged(bridge: object): object {
  return (bridge as { readonly store: object }).store;
}

/** The TTL 0 deletes the key in Keyv 6, but means no expiry in cache-manager before 8, which passes it on. */
export function zeroTtlBeside(cacheManagerMajor: number | undefined): number {
  if (cacheManagerMajor !== undefined) return cacheManagerMajor < 8 ? Infinity : 0;
  warn(
    'SWITCHMASTER_UNSUPPORTED_VERSION',
    'Keyv 6 deletes a key that is set with the TTL 0. If your cache-manager is older than 8, where 0 means no expiry, run `npm install keyv@5`.',
  );
  return 0;
}

/** A Keyv around the result of `createStore()` would put each entry inside another one. */
export function refuseToBeStore(outerMajor: 5 | 6): never {
  const { major } = keyvVersion;
  const sentences = [
    `createStore() returns a Keyv ${major}, which cannot be the store of a Keyv ${outerMajor}.`,
    outerMajor !== major && `With ${usersOf[outerMajor]}, install keyv@${outerMajor}.`,
    'In Nest, Keyv 6 needs @nestjs/cache-manager 3.1.3 or later.',
    'To create a Keyv yourself, pass it `new SwitchmasterStore(options)`.',
    'For a library with its own Keyv, such as got, pass an object with only get(), set(), delete() and clear().',
  ];
  throw new SwitchmasterError('INVALID_OPTION', sentences.filter(Boolean).join(' '));
}

/** Keyv would ignore a setting of its other version, and then misread entries or hide failures. */
function refuseSettings(
  { prototype }: { readonly prototype: Keyv },
  replacements: Record<string, string>,
): void {
  for (const [name, replacement] of Object.entries(replacements)) {
    const set = (): never => {
      const message = `Keyv ${keyvVersion.major} has no \`${name}\`. Set ${replacement} instead.`;
      throw new SwitchmasterError('INVALID_OPTION', message);
    };
    Object.defineProperty(prototype, name, { set });
  }
}

/** Calls `listener` after each call of a method of Keyv. */
function after(method: string, listener: (keyv: Keyv, argument: unknown) => void): void {
  const original: unknown = Reflect.get(library.Keyv.prototype, method);
  if (typeof original !== 'function') {
    const message = `This version of Keyv lacks ${method}(), so a Keyv that you create does not share \`throwOnErrors\` with its SwitchmasterStore. Use createStore(), or set it on both.`;
    warn('SWITCHMASTER_UNSUPPORTED_VERSION', message);
    return;
  }
  Reflect.set(library.Keyv.prototype, method, function (this: Keyv, argument: unknown): unknown {
    const result: unknown = original.call(this, argument);
    listener(this, argument);
    return result;
  });
}

function detect(): KeyvVersion {
  // Yarn and `--legacy-peer-deps` can leave another package's Keyv 4 in its place.
  const members: object = (library as Partial<typeof library>).Keyv?.prototype ?? {};
  if ('getRaw' in members) return 'encode' in members ? keyv6() : keyv5();
  const message = `The installed \`keyv\` is too old for @switchmaster/cache-manager. Install keyv@6 for ${usersOf[6]}. Otherwise install keyv@5.`;
  throw new SwitchmasterError('INVALID_OPTION', message);
}

export const keyvVersion: KeyvVersion = detect();
