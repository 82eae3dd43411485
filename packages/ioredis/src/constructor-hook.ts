import type { Client, RedisClass } from './internals.ts';
import { loadedClasses } from './library.ts';
import { clientClasses } from './reply-error.ts';

const hooked = new WeakSet<object>();
let pending: { readonly options: object; readonly callback: (client: Client) => void } | undefined;

/**
 * Calls `callback` with the client that is being constructed with `options`. ioredis does not pass the client to its
 * connector, so the client is captured in `setStatus()`, which the constructor calls next.
 */
export function onClientCreated(options: object, callback: (client: Client) => void): void {
  for (const { Class } of loadedClasses()) hookConstructor(Class);
  pending = { options, callback };
}

/**
 * Patches `setStatus()` of a client class. For a class that is not in the module cache, call this before creating the
 * first client.
 */
export function hookConstructor(Class: RedisClass): void {
  const { prototype } = Class;
  if (hooked.has(prototype)) return;
  hooked.add(prototype);
  clientClasses.add(Class);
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
