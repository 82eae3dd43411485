import type { FactoryProvider } from '@nestjs/common';
import { SwitchmasterError, type Resolver } from '@switchmaster/core';
import { validate } from '@switchmaster/core/internal';
import type { ClientDriver } from '../client-driver.ts';
import type { ClientSource } from '../connection/connection.ts';
import type { Connections } from '../connection/connections.ts';
import { checkName, checkDriver, withErrorContext, unknownConnectionMessage } from '../options.ts';
import {
  connectionsToken,
  defaultConnectionName,
  getConnectionToken,
  getRedisToken,
  getResolverToken,
  type RedisReference,
} from '../tokens.ts';

export function resolverProvider(connectionName: string | undefined): FactoryProvider {
  return {
    provide: getResolverToken(connectionName),
    inject: [connectionsToken, getConnectionToken(connectionName)],
    useFactory: (connections: Connections, connection: ClientSource): Promise<Resolver> =>
      connections.closeOnFailure(async () => {
        const { resolver, driver } = connection;
        if (driver === false) await connection.waitForStartup(resolver);
        return resolver;
      }),
  };
}

export function clientProvider(connectionName: string | undefined): FactoryProvider {
  return {
    provide: getRedisToken(connectionName),
    inject: [connectionsToken, getConnectionToken(connectionName), getResolverToken(connectionName)],
    useFactory: (
      connections: Connections,
      connection: ClientSource,
      resolver: Resolver,
    ): Promise<object | undefined> =>
      connections.closeOnFailure(async () => {
        const { driver } = connection;
        return driver === false ? undefined : connection.client(driver, resolver);
      }),
  };
}

export function featureProvider(reference: RedisReference, driver: ClientDriver): FactoryProvider {
  const { connectionName = defaultConnectionName, client = '' } = reference;
  const optional = (token: string): { token: string; optional: true } => ({ token, optional: true });
  return {
    provide: getRedisToken(reference),
    inject: [
      connectionsToken,
      optional(getConnectionToken(connectionName)),
      // The resolver's token is visible only if the connection is global. It is preferred to
      // `connection.resolver`, because a test may have overridden the provider.
      optional(getResolverToken(connectionName)),
    ],
    useFactory: (connections: Connections, connection?: ClientSource, resolver?: Resolver): Promise<object> =>
      connections.closeOnFailure(() => {
        const where = `SwitchmasterModule.forFeature(), client ${validate.show(client)}`;
        withErrorContext(where, () => {
          checkName(client, 'clients');
          checkName(connectionName, 'connectionName');
          checkDriver(driver, client);
        });
        if (!connection)
          throw new SwitchmasterError(
            'INVALID_OPTION',
            `${where}: ${unknownConnectionMessage(connectionName)}`,
          );
        return connection.client(driver, resolver ?? connection.resolver, client);
      }),
  };
}
