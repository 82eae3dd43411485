// What the options of a client or a pool ask for, where node-redis may ignore it.

import { isDeepStrictEqual } from 'node:util';
import type { Deployment, Resolver } from '@switchmaster/core';
import { appliedBy, refuseOptions, refuseUnapplied, wantedOption } from '@switchmaster/core/internal';
import { appliesKeyPrefix } from './internals.ts';
import type { ClientConfig, ClientOptions } from './options.ts';

/** `created` is the client, pool or sentinel object that node-redis made of `options`. */
export function checkKeyPrefix(created: object, { keyPrefix }: { readonly keyPrefix?: unknown }): void {
  const fix =
    'It needs node-redis 6.1 or later. Update node-redis, or remove it to keep using the keys that were stored without it.';
  if (keyPrefix && !appliesKeyPrefix(created)) refuseOptions(['keyPrefix'], fix);
}

/** The names of the certificates and keys among the options of a socket. */
export function certificatesIn(socket: object | undefined): ('ca' | 'cert' | 'key' | 'pfx')[] {
  return (['ca', 'cert', 'key', 'pfx'] as const).filter((name) =>
    Reflect.get(Object(socket) as object, name),
  );
}

/** Checks that the resolver, which opens the client's connections, has the certificates in its `socket`. */
export function checkCertificates({ socket = {} }: ClientOptions, source: Resolver | Deployment): void {
  const wanted = certificatesIn(socket).map((name) => {
    const fix = `Move it to the resolver's option \`node: { tls: { ${name} } }\`.`;
    return wantedOption(`socket.${name}`, `node.tls.${name}`, Reflect.get(socket, name), fix);
  });
  if (wanted.length > 0) refuseUnapplied(wanted, appliedBy(source));
}

// prettier-ignore
const clientNames = [
  'durable', 'readReplicas', 'role', 'database', 'keyPrefix', 'username', 'password', 'credentialsProvider',
];

/** node-redis takes no client option from the options of a pool, so the clients must have it already. */
export function checkPoolOptions(poolOptions: ClientOptions, { library, own, stream }: ClientConfig): void {
  const ofClients = { ...library, ...own, role: stream.role };
  const names = clientNames.filter((name) => {
    const value: unknown = Reflect.get(poolOptions, name);
    return (
      value !== undefined && !isDeepStrictEqual(value || undefined, Reflect.get(ofClients, name) || undefined)
    );
  });
  const fix = `The pool's options cannot configure its clients. Use createClientPool({ … }, { ${names.join(', ')} }, { … }).`;
  refuseOptions(names, fix);
  const remove = "Remove it from the pool's options. For TLS, set the resolver's option `node: { tls }`.";
  if (poolOptions.url || poolOptions.socket?.tls)
    refuseOptions([poolOptions.url ? 'url' : 'socket.tls'], remove);
}
