// Keyv 5 does not pass `throwOnErrors` to its store. Nor can a store always reject and leave the decision to Keyv, because
// `getMany()`, `getRaw()` and `has()` pass every rejection on. So the store has to know the Keyv that uses it.

import { Keyv } from 'keyv';
import { warn } from '@switchmaster/core/internal';

type OwnerListener = (keyv: Keyv) => void;

const listeners = new WeakMap<object, OwnerListener>();
let isPatched = false;

/** Calls `listener` when a Keyv takes `store`. It does not see a Keyv from another copy of the `keyv` package. */
export function onOwner(store: object, listener: OwnerListener): void {
  listeners.set(store, listener);
  if (!isPatched) patchKeyv();
  isPatched = true;
}

export function setOwner(store: object, keyv: Keyv): void {
  listeners.get(store)?.(keyv);
}

/** Both Keyv's constructor and its `store` setter call this private method. The patch has no effect on other stores. */
function patchKeyv(): void {
  const name = '_isValidStorageAdapter';
  const original: unknown = Reflect.get(Keyv.prototype, name);
  if (typeof original !== 'function') {
    const message = `This version of Keyv lacks ${name}(), so a Keyv that you create does not share \`throwOnErrors\` with its SwitchmasterStore. Set the option on both, or use keyv 5.6.`;
    // Keyv 6 has no such option.
    if ('throwOnErrors' in Keyv.prototype) warn('SWITCHMASTER_UNSUPPORTED_VERSION', message);
    return;
  }
  Reflect.set(Keyv.prototype, name, function (this: Keyv, store: object): unknown {
    setOwner(store, this);
    return original.call(this, store) as unknown;
  });
}
