import type { Keyv } from 'keyv';
import { createKeyv } from '../keyv/create-keyv.ts';
import { legacyStoreOf } from './legacy-store.ts';
import type { SwitchmasterStore } from '../keyv/store.ts';
import type { StoreOptions } from '../options/options.ts';

/**
 * Creates a store for the `stores` option of cache-manager 6 to 8 and of Nest's `CacheModule`, or for Cacheable. It is a
 * Keyv of the application's version, 5 or 6, whose `store` is a `SwitchmasterStore`. Every operation has a timeout, so
 * reads miss during an outage instead of hanging. For cache-manager 5, use `createLegacyStore()`.
 *
 * @throws SwitchmasterError `INVALID_OPTION` if an option is invalid.
 *
 * @example
 * const cache = createCache({ stores: [createStore({ resolver, namespace: 'app' })] });
 *
 * @example
 * const store = createStore({ client: redis, resolver, namespace: 'app', memory: { ttlMs: 1000 } });
 */
export function createStore(options: StoreOptions): { readonly store: SwitchmasterStore } & Keyv {
  const keyv = createKeyv(options, 'createStore');
  // Add the methods of a cache-manager 5 store. That version accepts any object as its `store`, and without
  // them would fail only at the first del() or reset().
  const { create, del, reset, mget, mset, mdel, keys } = legacyStoreOf(keyv);
  return Object.assign(keyv, { create, del, reset, mget, mset, mdel, keys });
}
