import type { Keyv } from 'keyv';
import { warn } from '@switchmaster/core/internal';
import { skipDefaultTtl } from './layout/cacheable-tags.ts';
import type { ParsedStoreOptions } from './options.ts';

const ttlIgnored =
  "The store's `ttlMs` is ignored under Keyv 6 or a second copy of Keyv 5, so entries without a TTL never expire. " +
  'Remove it, and set `ttl` on the Keyv.';

const readsNotCached =
  "The store's `memory` serves only the entries that this store has written, because it cannot read the expiry of a custom " +
  'format under Keyv 6 or a second copy of Keyv 5. Use createStore(), or the default serialization without compression.';

/**
 * Applies the options that depend on the Keyv around a store, or warns that they have no effect. The store can access only
 * a Keyv from its own copy of the `keyv` package.
 */
export class KeyvSettings {
  /** Whether a Keyv of any version uses the store. */
  hasKeyv = false;
  isKeyv6 = false;
  readonly #options: ParsedStoreOptions;
  readonly #warnings = new Set<string>();
  #keyv: Keyv | undefined;

  constructor(options: ParsedStoreOptions) {
    this.#options = options;
  }

  get throwsOnErrors(): boolean {
    return (this.#keyv ?? this.#options).throwOnErrors;
  }

  attach(keyv: Keyv): void {
    const { throwOnErrors, ttlMs } = this.#options;
    this.#keyv = keyv;
    // Otherwise Keyv would swallow the store's rejections.
    if (throwOnErrors) keyv.throwOnErrors = true;
    // Keyv's constructor has not copied its own `ttl` from `opts` yet.
    if (ttlMs !== undefined) keyv.ttl = keyv.opts.ttl ?? ttlMs;
    if (keyv.ttl ?? keyv.opts.ttl) keyv.hooks.addHandler('preSet', skipDefaultTtl);
  }

  /** The TTL of a write that reaches the store without one. Keyv also passes none for the TTL 0, which means no expiry. */
  missingTtlMs(): number {
    const { ttlMs } = this.#options;
    if (ttlMs === undefined || this.#keyv) return Infinity;
    if (!this.hasKeyv) return ttlMs;
    this.#warnOnce(ttlIgnored);
    return Infinity;
  }

  /** Implements `HiddenExpiry`. A write is decoded too, because Keyv 5 starts its TTL before it serializes the entry. */
  hiddenExpiry(text: string, ttlMs: number | undefined): number | Promise<number> {
    if (ttlMs === Infinity) return Infinity;
    if (this.#keyv) return decodeExpiry(this.#keyv, text);
    if (!this.hasKeyv) return Infinity;
    if (ttlMs !== undefined) return Date.now() + ttlMs;
    this.#warnOnce(readsNotCached);
    return -Infinity;
  }

  /** Warns if neither the layout nor Keyv adds the namespace to the keys. `keyv` is the default namespace of Keyv 5. */
  checkNamespace(namespace: string): void {
    const { layout } = this.#options;
    const addsNoPrefix = this.isKeyv6 || this.#keyv?.useKeyPrefix === false;
    if (layout === 'keyv' || namespace === 'keyv' || !addsNoPrefix) return;
    this.#warnOnce(
      `The cache namespace '${namespace}' is ignored, because the layout '${layout}' has no namespaces. Remove one of the two options.`,
    );
  }

  #warnOnce(message: string): void {
    if (!this.#warnings.has(message)) warn('SWITCHMASTER_SETTING_IGNORED', message);
    this.#warnings.add(message);
  }
}

async function decodeExpiry(keyv: Keyv, text: string): Promise<number> {
  const entry = await keyv.deserialize?.(text);
  return typeof entry?.expires === 'number' ? entry.expires : Infinity;
}
