import { Keyv, type Deserialize } from 'keyv';
import { expectKeyv5 } from './keyv-version.ts';
import { readEntry } from './layout/keyv-text.ts';
import type { StoreOptions } from './options.ts';
import { SwitchmasterStore } from './store.ts';

/**
 * What `stores:` of cache-manager and of Nest's `CacheModule` takes: a Keyv 5 whose `store` is a
 * {@link SwitchmasterStore}. Every operation has a deadline, and a failover costs misses and not hangs.
 *
 * @throws SwitchmasterError `INVALID_OPTION`, at once.
 *
 * @example
 * const cache = createCache({ stores: [createStore({ resolver, namespace: 'app' })] });
 *
 * @example
 * const store = createStore({ client: redis, resolver, namespace: 'app', memory: { ttlMs: 1000 } });
 */
export function createStore(options: StoreOptions): Keyv {
  expectKeyv5();
  const store = new SwitchmasterStore(options);
  const deserialize = readEntry as Deserialize;
  // The store puts the namespace before keys. If Keyv did so as well, the layout would not be that of @keyv/redis.
  // Nest applies the `namespace` of its CacheModule only to a Keyv that has none, so the default stays in the store.
  const namespace = options.namespace as string;
  return new Keyv({ store, namespace, useKeyPrefix: false, deserialize, ...ttlOf(options) });
}

function ttlOf({ ttlMs }: StoreOptions): { ttl?: number } {
  return ttlMs === undefined ? {} : { ttl: ttlMs };
}
