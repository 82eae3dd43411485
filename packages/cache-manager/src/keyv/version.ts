import { SwitchmasterError } from '@switchmaster/core';
import { Keyv } from 'keyv';

const reason = "On top of Keyv 6, cache-manager's wrap() never hits and ttl() always returns undefined.";

/** @throws SwitchmasterError `INVALID_OPTION` if a package override has replaced our Keyv 5 dependency. */
export function assertKeyv5(Constructor: new () => object = Keyv): void {
  if ('opts' in new Constructor()) return;
  throw new SwitchmasterError(
    'INVALID_OPTION',
    `createStore() needs its own dependency keyv@5, but loaded another version. ${reason} Remove the override of \`keyv\`; \`npm ls keyv\` shows it.`,
  );
}

/**
 * Call this when a Keyv 6 is created around a store. That works in general, but not when Nest's `CacheModule`
 * creates the Keyv and passes it to cache-manager. A store has no reference to its Keyv, so the stack trace
 * is the only way to detect this case.
 *
 * @throws SwitchmasterError `INVALID_OPTION` if the Keyv 6 is being created by `CacheModule`.
 */
export function assertNotWrappedByNest(): void {
  const error = new SwitchmasterError(
    'INVALID_OPTION',
    `Nest's CacheModule wrapped the store in Keyv 6. ${reason} Pass createStore() in \`stores\` with @nestjs/cache-manager 3.1.3 or later, or run \`npm install keyv@5\`.`,
  );
  if (/@nestjs[\\/]cache-manager[\\/]/.test(error.stack ?? '')) throw error;
}
