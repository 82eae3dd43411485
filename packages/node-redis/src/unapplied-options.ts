// The errors for a key prefix or a certificate that node-redis would ignore.

import { isDeepStrictEqual } from 'node:util';
import { SwitchmasterError, type Deployment, type Resolver } from '@switchmaster/core';
import { valuesInEffect } from '@switchmaster/core/internal';
import { appliesKeyPrefix } from './internals.ts';
import type { ClientOptions } from './options.ts';

/** `created` is the client, pool or sentinel object that node-redis made of `options`. */
export function checkKeyPrefix(created: object, { keyPrefix }: { readonly keyPrefix?: unknown }): void {
  if (!keyPrefix || appliesKeyPrefix(created)) return;
  throw new SwitchmasterError(
    'INVALID_OPTION',
    '`keyPrefix` cannot be applied, because it needs node-redis 6.1 or later. Update node-redis, or remove it to keep using the keys that were stored without it.',
  );
}

/** The names of the certificates and keys among the options of a socket. */
export function certificatesIn(socket: object | undefined): string[] {
  return ['ca', 'cert', 'key', 'pfx'].filter((name) => fieldOf(socket, name));
}

/** Checks that the resolver, which opens the client's connections, has the certificates in its `socket`. */
export function checkCertificates({ socket }: ClientOptions, source: Resolver | Deployment): void {
  const name = certificatesIn(socket).find((one) => {
    const tls = fieldOf(valuesInEffect(source)['node'], 'tls');
    return !isDeepStrictEqual(fieldOf(socket, one), fieldOf(tls, one));
  });
  if (name === undefined) return;
  throw new SwitchmasterError(
    'INVALID_OPTION',
    `\`socket.${name}\` cannot be applied. Move it to the resolver's option \`node: { tls: { ${name} } }\`.`,
  );
}

function fieldOf(options: unknown, name: string): unknown {
  return Reflect.get(Object(options) as object, name);
}
