import { hasBrand } from './cross-copy.ts';
import { SwitchmasterError } from './errors.ts';

/** The version of this package. `pnpm run version` writes it. */
export const version: string = '0.0.0';

export interface Versioned {
  readonly version: string;
}

/**
 * Returns the internals that `value` has under `brand`. They change between versions, so an object from another version is
 * refused: it would work without some of its safety checks.
 */
export function internalsUnder(brand: symbol, value: unknown, what: string): Versioned | undefined {
  if (!hasBrand(value, brand)) return undefined;
  const internals = Reflect.get(value as object, brand) as Versioned;
  if (internals.version === version) return internals;
  throw new SwitchmasterError(
    'INVALID_OPTION',
    `This ${what} comes from another version of @switchmaster/core than ${version}. ` +
      'Find the copies with `npm ls @switchmaster/core`, and update all switchmaster packages to one version.',
  );
}
