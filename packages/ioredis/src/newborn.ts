import { loadedClasses, type RedisClass } from './classes.ts';
import type { Client } from './client.ts';

interface Newborn {
  readonly options: object;
  readonly meet: (client: Client) => void;
}

const prepared = new WeakSet<object>();
let expected: Newborn | undefined;

/**
 * Calls `meet` with the client whose constructor has just made its connector. ioredis gives a connector only the options of the
 * client, and calls `setStatus()` next.
 */
export function whenMade(options: object, meet: Newborn['meet']): void {
  for (const { found } of loadedClasses()) prepare(found);
  expected = { options, meet };
}

/** To be called before the first client is made of a class that {@link loadedClasses} does not see. */
export function prepare({ prototype }: RedisClass): void {
  if (prepared.has(prototype)) return;
  prepared.add(prototype);
  const { setStatus } = prototype;
  Object.assign(prototype, {
    setStatus(this: Client, ...args: unknown[]): void {
      const newborn = expected;
      expected = undefined;
      if (newborn?.options === this.options) newborn.meet(this);
      setStatus.apply(this, args);
    },
  });
}
