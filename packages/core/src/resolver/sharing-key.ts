import { isUint8Array } from 'node:util/types';
import { addressKey } from '../address.ts';
import type { ParsedSetOptions } from '../sentinels/types.ts';
import { DynamicCredentials } from '../wire/credentials.ts';
import type { ParsedServerOptions } from '../wire/dial.ts';
import type { ParsedNodeSetOptions } from '../standalone/node-set.ts';
import type { ParsedResolverOptions } from '../options/deployment.ts';

/**
 * Resolvers of one sentinel set with the same key can share a watch. `prefer` and the database do not count, since each
 * resolver dials for its own clients.
 */
export function monitorKey(options: ParsedResolverOptions): string {
  const { source: _authority, database: _database, prefer: _prefer, node, ...others } = options;
  return serialize([others, serverKey(node)]);
}

/** Sets with the same key would talk to the same servers in the same way. */
export function sourceKey({ server, ...options }: ParsedSetOptions | ParsedNodeSetOptions): string {
  return serialize([{ ...options, addresses: options.addresses.map(addressKey) }, serverKey(server)]);
}

function serverKey({ credentials, tls, lookup }: ParsedServerOptions): string {
  const whose =
    credentials instanceof DynamicCredentials
      ? credentials.provider
      : [credentials.username, credentials.password];
  return serialize([whose, lookup, tls && serialize(tls, wording)]);
}

/**
 * A text for a value: by content for data, by identity for functions and instances of classes. It has secrets in it.
 */
function serialize(value: unknown, ofFunction: (value: object) => string = identity): string {
  if (typeof value === 'function') return ofFunction(value);
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value !== 'object' || value === null) return String(value);
  if (isUint8Array(value)) return `bytes ${Buffer.from(value).toString('base64')}`;
  if (Array.isArray(value)) return `[${value.map((one) => serialize(one, ofFunction)).join()}]`;
  if (Object.getPrototypeOf(value) !== Object.prototype) return identity(value);
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${entries.map(([key, one]) => `${JSON.stringify(key)}:${serialize(one, ofFunction)}`).join()}}`;
}

const ids = new WeakMap<object, number>();
let last = 0;

function identity(value: object): string {
  const number = ids.get(value) ?? ++last;
  ids.set(value, number);
  return `#${number}`;
}

/** Programs write `checkServerIdentity` anew for each client, so functions of TLS options are the same if their texts are. */
function wording(value: object): string {
  const text = Function.prototype.toString.call(value);
  return text.includes('[native code]') ? identity(value) : `function ${JSON.stringify(text)}`;
}
