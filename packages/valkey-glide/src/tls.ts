import { createSecureContext, type ConnectionOptions } from 'node:tls';
import { parseSetting, validate } from '@switchmaster/core/internal';
import type { MutualTls } from '@valkey/valkey-glide';
import type { GlideOptions } from './options.ts';

interface ClientCertificate {
  readonly cert: string;
  readonly key: string;
}

/**
 * The client's TLS options, for a resolver that is created for it. GLIDE itself only connects to the private listener, so
 * an option that is not translated here would have no effect.
 *
 * @throws SwitchmasterError `INVALID_OPTION`.
 */
export function tlsOf({ useTLS, advancedConfiguration }: GlideOptions): ConnectionOptions | undefined {
  const given = advancedConfiguration?.tlsAdvancedConfiguration ?? {};
  validate.knownKeys(given, '`tlsAdvancedConfiguration`', ['insecure', 'rootCertificates', 'mutualTls']);
  const { insecure = false, rootCertificates, mutualTls } = given;
  if (mutualTls && !useTLS)
    throw validate.invalid('useTLS', 'true because `mutualTls` is set', validate.show(useTLS));
  if (!useTLS) return undefined;
  const ca = rootCertificates === undefined ? {} : { ca: String(rootCertificates) };
  // A spread would replace the getters of the certificate with their values.
  return Object.assign(mutualTls ? certificateOf(mutualTls) : {}, { rejectUnauthorized: !insecure, ...ca });
}

function certificateOf(mutualTls: MutualTls): ClientCertificate {
  if (mutualTls.kind === 'bytes') {
    validate.knownKeys(mutualTls, '`mutualTls`', ['kind', 'clientCertificate', 'clientKey']);
    return checked(mutualTls.clientCertificate, mutualTls.clientKey);
  }
  const { kind, clientCertPath, clientKeyPath } = mutualTls;
  if (kind !== 'path') throw validate.invalid('mutualTls.kind', "'bytes' or 'path'", validate.show(kind));
  validate.knownKeys(mutualTls, '`mutualTls`', [
    'kind',
    'clientCertPath',
    'clientKeyPath',
    'reloadIntervalSeconds',
  ]);
  return reloading(() => ({
    cert: parseSetting.file(clientCertPath, 'mutualTls.clientCertPath'),
    key: parseSetting.file(clientKeyPath, 'mutualTls.clientKeyPath'),
  }));
}

/** Each new connection copies `cert` and then `key`, so it gets the pair that is in the files then. */
function reloading(read: () => ClientCertificate): ClientCertificate {
  const first = read();
  let current = checked(first.cert, first.key);
  return {
    get cert() {
      try {
        const { cert, key } = read();
        if (cert !== current.cert || key !== current.key) current = checked(cert, key);
      } catch {
        // The files may be in the middle of a rotation. Like GLIDE, keep the last valid pair.
      }
      return current.cert;
    },
    get key() {
      return current.key;
    },
  };
}

/** Node.js would ignore an empty certificate, and connect without one. */
function checked(cert: string | Uint8Array, key: string | Uint8Array): ClientCertificate {
  const expected = 'a certificate and its private key in PEM format';
  if (!cert?.length || !key?.length) throw validate.invalid('mutualTls', expected, 'an empty value');
  const pair = { cert: Buffer.from(cert).toString(), key: Buffer.from(key).toString() };
  try {
    createSecureContext(pair);
    return pair;
  } catch (error) {
    throw validate.invalid('mutualTls', expected, `'${(error as Error).message}'`);
  }
}
