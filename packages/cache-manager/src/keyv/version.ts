import { SwitchmasterError } from '@switchmaster/core';
import { Keyv } from 'keyv';

/** @throws SwitchmasterError `INVALID_OPTION` if a package override has replaced our Keyv 5 dependency. */
export function assertKeyv5(Constructor: new () => object = Keyv): void {
  if ('opts' in new Constructor()) return;
  throw new SwitchmasterError(
    'INVALID_OPTION',
    `createStore() needs its own dependency keyv@5, but loaded another version. On top of Keyv 6, an older cache-manager's wrap() never hits. Remove the override of \`keyv\`; \`npm ls keyv\` shows it.`,
  );
}
