import { isDeepStrictEqual } from 'node:util';
import { SwitchmasterError } from '@switchmaster/core';
import type { ClientConfig, ClientOptions } from './options.ts';

/** The client options that must not be ignored. node-redis takes none of them from the options of a pool. */
// prettier-ignore
const clientNames = [
  'durable', 'readReplicas', 'role', 'database', 'keyPrefix', 'username', 'password', 'credentialsProvider',
];

/** @throws SwitchmasterError `INVALID_OPTION` for a client option that the clients of the pool do not have. */
export function checkPoolOptions(poolOptions: ClientOptions, { library, own, stream }: ClientConfig): void {
  const applied = { ...library, ...own, role: stream.role };
  const names = clientNames.filter((name) => {
    const value: unknown = Reflect.get(poolOptions, name);
    const inEffect: unknown = Reflect.get(applied, name);
    return value !== undefined && !isDeepStrictEqual(value || undefined, inEffect || undefined);
  });
  if (names.length > 0) {
    const message = `The pool's options cannot configure its clients. Use createClientPool({ … }, { ${names.join(', ')} }, { … }).`;
    throw new SwitchmasterError('INVALID_OPTION', message);
  }
  if (poolOptions.socket?.tls || poolOptions.url) {
    const message =
      "Remove `url` and `socket.tls` from the pool's options. For TLS, set the resolver's option `node: { tls }`.";
    throw new SwitchmasterError('INVALID_OPTION', message);
  }
}
