// In the project `keyv-5` of vitest.config.ts, `keyv` is version 5, and cache-manager and Cacheable have the versions for it.

import { createRequire } from 'node:module';
import type { Keyv } from 'keyv';
import { keyvVersion } from '../src/keyv/version.ts';

export const isKeyv6: boolean = keyvVersion.major === 6;

const require = createRequire(import.meta.url);

/** The CommonJS builds, which the store cannot access in either project. */
export const secondCopies: Readonly<Record<5 | 6, typeof Keyv>> = {
  5: (require('keyv5') as { Keyv: typeof Keyv }).Keyv,
  6: (require('keyv6') as { Keyv: typeof Keyv }).Keyv,
};

export function withThrowOnErrors<Target extends Keyv>(keyv: Target, throws: boolean): Target {
  return Object.assign(keyv, { [isKeyv6 ? 'throwOnEmitError' : 'throwOnErrors']: throws });
}

export interface Format {
  readonly stringify: (entry: unknown) => string;
  readonly parse: (text: string) => unknown;
}

export function withFormat(keyv: Keyv, format: Format): Keyv {
  const { stringify: serialize, parse: deserialize } = format;
  return Object.assign(keyv, isKeyv6 ? { serialization: format } : { serialize, deserialize });
}
