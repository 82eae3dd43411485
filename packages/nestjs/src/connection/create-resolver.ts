import { createResolver, type Resolver } from '@switchmaster/core';
import { clientCredentials, withClientDefaults } from '@switchmaster/core/adapter';
import type { ParsedOptions } from '../options.ts';

/**
 * Creates a connection's resolver. The resolver authenticates to the nodes with the current credentials of
 * the default client, unless the connection's options contain credentials for the nodes.
 */
export function createConnectionResolver(
  { resolver: options, client: driver }: ParsedOptions,
  getClient: () => object | undefined,
): Resolver {
  if (driver === false || driver.nodeOptions === undefined) return createResolver(options);
  const { username, password, credentials, tls } = driver.nodeOptions;
  // If both the URL and the client's options contain credentials, the resolver uses those from the URL,
  // because the client's user may have fewer permissions.
  if ((password || credentials) && hasUrlCredentials(options))
    return createResolver(withClientDefaults(options, { tls }));
  const current = clientCredentials(() => {
    const client = getClient();
    return (client && driver.credentialsOf?.(client)) ?? { username, password };
  });
  return createResolver(withClientDefaults(options, { credentials: credentials ?? current, tls }));
}

function hasUrlCredentials(options: object): boolean {
  return Object.values(options).some((value) => typeof value === 'string' && /:\/\/[^/]*@/.test(value));
}
