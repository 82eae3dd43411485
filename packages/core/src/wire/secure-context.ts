import { createSecureContext, type ConnectionOptions, type SecureContext } from 'node:tls';
import { isDeepStrictEqual } from 'node:util';

const contexts = new WeakMap<
  ConnectionOptions,
  { readonly options: unknown; readonly context: SecureContext }
>();

/**
 * Parses the certificates of these options once, and again if the application has changed them. Without `ca`, nothing is
 * kept, because the default CAs can change.
 *
 * Sessions are not resumed: Node.js would skip the check of the server's name and certificate.
 */
export function secureContextOf(tls: ConnectionOptions): SecureContext | undefined {
  if (tls.secureContext !== undefined || tls.ca === undefined) return tls.secureContext;
  const options = copy({ ...tls });
  const known = contexts.get(tls);
  if (known && isDeepStrictEqual(known.options, options)) return known.context;
  const context = createSecureContext({ ...tls });
  contexts.set(tls, { options, context });
  return context;
}

/** Copies what can be changed in place: buffers, arrays and plain objects such as `{ pem, passphrase }`. */
function copy(value: unknown): unknown {
  if (value instanceof Uint8Array) return Buffer.from(value);
  if (Array.isArray(value)) return value.map(copy);
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype)
    return value;
  return Object.entries(value).map(copy);
}
