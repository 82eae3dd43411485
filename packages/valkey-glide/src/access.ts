import type { NodeConnectionOptions, ServerOptions } from '@switchmaster/core';
import type { GlideClientConfiguration } from '@valkey/valkey-glide';

export type Security = Pick<GlideClientConfiguration, 'credentials' | 'useTLS' | 'advancedConfiguration'>;
type Advanced = NonNullable<GlideClientConfiguration['advancedConfiguration']>;
type Certificates = NonNullable<Advanced['tlsAdvancedConfiguration']>;

/** The client's credentials and TLS options, for a resolver that is made for it. */
export function serverOptionsOf({ credentials, useTLS, advancedConfiguration }: Security): ServerOptions {
  const { insecure = false, rootCertificates } = advancedConfiguration?.tlsAdvancedConfiguration ?? {};
  const ca = rootCertificates === undefined ? {} : { ca: String(rootCertificates) };
  return {
    ...(credentials && 'password' in credentials && credentials),
    ...(useTLS && { tls: { rejectUnauthorized: !insecure, ...ca } }),
  };
}

/** The credentials and the TLS options of the resolver, as far as the client has none of its own. */
export function securityOf(own: Security, { username, password, tls }: NodeConnectionOptions): Security {
  const advanced: Advanced = { ...own.advancedConfiguration };
  if (tls && own.useTLS !== false) advanced.tlsAdvancedConfiguration ??= certificatesOf(tls);
  const credentials =
    own.credentials ?? (password === undefined ? undefined : { ...(username && { username }), password });
  return {
    ...(credentials && { credentials }),
    useTLS: own.useTLS ?? tls !== undefined,
    advancedConfiguration: advanced,
  };
}

function certificatesOf({ ca, rejectUnauthorized }: NonNullable<NodeConnectionOptions['tls']>): Certificates {
  const rootCertificates = [ca ?? []].flat().map(String).join('\n');
  return { insecure: rejectUnauthorized === false, ...(rootCertificates !== '' && { rootCertificates }) };
}
