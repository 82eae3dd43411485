import type { FactoryProvider } from '@nestjs/common';
import { SwitchmasterError, type Resolver } from '@switchmaster/core';
import { validate } from '@switchmaster/core/internal';
import type { ClientDriver } from '../client-driver.ts';
import type { ClientSource } from '../connection/named-connection.ts';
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

const featureStartToken = 'switchmaster:feature-start';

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

/**
 * Provides the time at which the clients of one `forFeature()` began to wait for Redis. With `client: false`, they are
 * created only after the resolver's provider has waited, and that wait counts toward their `startupTimeoutMs`.
 */
export function featureStartProvider(connectionName: string | undefined): FactoryProvider {
  return {
    provide: featureStartToken,
    inject: [optional(getConnectionToken(connectionName))],
    useFactory: (): number => performance.now(),
  };
}

export function featureProvider(reference: RedisReference, driver: ClientDriver): FactoryProvider {
  const { connectionName = defaultConnectionName, client = '' } = reference;
  return {
    provide: getRedisToken(reference),
    inject: [
      connectionsToken,
      featureStartToken,
      optional(getConnectionToken(connectionName)),
      // The resolver's token is visible only if the connection is global. It is preferred to
      // `connection.resolver`, because a test may have overridden the provider.
      optional(getResolverToken(connectionName)),
    ],
    useFactory: (
      connections: Connections,
      startedAt: number,
      connection?: ClientSource,
      resolver?: Resolver,
    ): Promise<object> =>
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
        return connection.client(driver, resolver ?? connection.resolver, client, startedAt);
      }),
  };
}

function optional(token: string): { token: string; optional: true } {
  return { token, optional: true };
}
