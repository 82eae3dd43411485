import { createResolver, SwitchmasterError, type Resolver } from '@switchmaster/core';
import { clientCredentials } from '@switchmaster/core/adapter';
import { resolverNamesIn, withClientDefaults } from '@switchmaster/core/internal';
import type { UnappliedNames } from '../client-driver.ts';
import { resolverOptionsPlace, type ParsedOptions } from '../options.ts';

/**
 * Creates a connection's resolver. The resolver authenticates to the nodes with the current credentials of
 * the default client, unless the connection's options contain credentials for the nodes.
 */
export function createConnectionResolver(
  { resolver: options, client: driver }: ParsedOptions,
  getClient: () => object | undefined,
): Resolver {
  if (driver !== false) refuseAddressInClient(options, driver as UnappliedNames);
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

/** `createResolver()` would only report that a required option is undefined. */
function refuseAddressInClient(options: object, { resolverNames: inClient = [] }: UnappliedNames): void {
  const own = resolverNamesIn(options);
  const lacksAddress = !own.some(isAddress) && inClient.some(isAddress);
  const lacksName =
    Array.isArray(Reflect.get(options, 'sentinels')) && !own.includes('name') && inClient.includes('name');
  if (!lacksAddress && !lacksName) return;
  const names = inClient.filter((name) => !own.includes(name)).map((name) => `\`${name}\``);
  const message = `The client's options cannot configure the resolver. Move ${names.join(', ')} to ${resolverOptionsPlace}.`;
  throw new SwitchmasterError('INVALID_OPTION', message);
}

function isAddress(name: string): boolean {
  return ['sentinels', 'nodes', 'url'].includes(name);
}

function hasUrlCredentials(options: object): boolean {
  return Object.values(options).some((value) => typeof value === 'string' && /:\/\/[^/]*@/.test(value));
}
