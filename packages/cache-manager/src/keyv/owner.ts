// Keyv tells its store neither whether to reject, nor whether a missing TTL means the default or no expiry. Nor can a store
// always reject and leave the decision to Keyv, which passes some rejections on and hides others. So the store has to know
// the Keyv that uses it.

import type { Keyv } from 'keyv';
import { keyvVersion } from './version.ts';

type OwnerListener = (keyv: Keyv) => void;

const listeners = new WeakMap<object, OwnerListener>();
let isPatched = false;

/** Calls `listener` when a Keyv takes `store`. It does not see a Keyv from another copy of the `keyv` package. */
export function onOwner(store: object, listener: OwnerListener): void {
  listeners.set(store, listener);
  if (!isPatched) keyvVersion.onStore(setOwner);
  isPatched = true;
}

/** Has no effect on other stores. */
export function setOwner(store: object, keyv: Keyv): void {
  listeners.get(store)?.(keyv);
}
