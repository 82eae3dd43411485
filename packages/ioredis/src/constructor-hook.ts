import type { Client, RedisClass } from './internals.ts';
import { loadedClasses } from './library.ts';

const hooked = new WeakSet<object>();
let pending: { readonly options: object; readonly callback: (client: Client) => void } | undefined;

/**
 * Calls `callback` with the client whose constructor has just created its connector. ioredis passes a connector only the
 * client's options, and calls `setStatus()` next.
 */
export function onClientCreated(options: object, callback: (client: Client) => void): void {
  for (const { Class } of loadedClasses()) hookConstructor(Class);
  pending = { options, callback };
}

/** To be called before the first client is created of a class that is not in the module cache. */
export function hookConstructor({ prototype }: RedisClass): void {
  if (hooked.has(prototype)) return;
  hooked.add(prototype);
  const { setStatus } = prototype;
  Object.assign(prototype, {
    setStatus(this: Client, ...args: unknown[]): void {
      const expected = pending;
      pending = undefined;
      if (expected?.options === this.options) expected.callback(this);
      setStatus.apply(this, args);
    },
  });
}
