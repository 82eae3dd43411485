import { isUint8Array } from 'node:util/types';
import { addressKey } from '../address.ts';
import type { ParsedResolverOptions } from '../options/deployment.ts';
import type { ParsedSetOptions } from '../sentinels/types.ts';
import type { ParsedNodeSetOptions } from '../standalone/types.ts';
import { DynamicCredentials } from '../auth/credentials.ts';
import type { ParsedServerOptions } from '../wire/dial.ts';
import { Identity } from '../auth/provider-credentials.ts';

// These keys contain credentials. Never print them.

/**
 * Resolvers with the same topology source and the same key share a `MasterMonitor`. `prefer`, `database` and
 * `singleNode` are left out because they only affect each resolver's own clients.
 */
export function monitorKey(options: ParsedResolverOptions): string {
  const {
    source: _source,
    database: _database,
    prefer: _prefer,
    singleNode: _singleNode,
    node,
    ...others
  } = options;
  return serialize([others, serverKey(node)]);
}

/** Resolvers with the same key connect to the same servers in the same way, so they share a topology source. */
export function sourceKey({ server, ...options }: ParsedSetOptions | ParsedNodeSetOptions): string {
  return serialize([{ ...options, addresses: options.addresses.map(addressKey) }, serverKey(server)]);
}

function serverKey({ credentials, tls, lookup, family }: ParsedServerOptions): unknown {
  const credentialsKey =
    credentials instanceof DynamicCredentials
      ? credentials.sharingKey()
      : [credentials.username, credentials.password];
  return [credentialsKey, lookup, family, tls];
}

/**
 * Serializes plain data by content, and functions and class instances by identity. Two closures with the same source
 * code, such as `checkServerIdentity` callbacks that pin different certificates, are different.
 */
function serialize(value: unknown): string {
  if (typeof value === 'function') return identityKey(value);
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value !== 'object' || value === null) return String(value);
  if (value instanceof Identity) return identityKey(value.of);
  if (isUint8Array(value)) return `bytes ${Buffer.from(value).toString('base64')}`;
  if (Array.isArray(value)) return `[${value.map(serialize).join()}]`;
  if (Object.getPrototypeOf(value) !== Object.prototype) return identityKey(value);
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${entries.map(([key, entry]) => `${JSON.stringify(key)}:${serialize(entry)}`).join()}}`;
}

const ids = new WeakMap<object, number>();
let lastId = 0;

export function identityKey(value: object): string {
  return `#${ids.getOrInsertComputed(value, () => ++lastId)}`;
}
