import type { FactoryProvider } from '@nestjs/common';
import { SwitchmasterError, type Resolver } from '@switchmaster/core';
import { validate } from '@switchmaster/core/internal';
import type { ClientRecipe } from '../client-recipe.ts';
import type { ClientSource } from '../connection/connection.ts';
import type { Connections } from '../connection/connections.ts';
import { checkName, checkRecipe, explain, noConnection } from '../options.ts';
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
      connections.starting(async () => {
        const { resolver, recipe } = connection;
        if (recipe === false) await connection.started(resolver);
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
      connections.starting(async () => {
        const { recipe } = connection;
        return recipe === false ? undefined : connection.client(recipe, resolver);
      }),
  };
}

export function featureProvider(reference: RedisReference, recipe: ClientRecipe): FactoryProvider {
  const { connectionName = defaultConnectionName, client = '' } = reference;
  const optional = (token: string): { token: string; optional: true } => ({ token, optional: true });
  return {
    provide: getRedisToken(reference),
    inject: [
      connectionsToken,
      optional(getConnectionToken(connectionName)),
      // The resolver is found here if the connection is global. A test may have overridden it.
      optional(getResolverToken(connectionName)),
    ],
    useFactory: (connections: Connections, connection?: ClientSource, resolver?: Resolver): Promise<object> =>
      connections.starting(() => {
        const where = `SwitchmasterModule.forFeature(), client ${validate.show(client)}`;
        explain(where, () => {
          checkName(client, 'clients');
          checkName(connectionName, 'connectionName');
          checkRecipe(recipe, client);
        });
        if (!connection)
          throw new SwitchmasterError('INVALID_OPTION', `${where}: ${noConnection(connectionName)}`);
        return connection.client(recipe, resolver ?? connection.resolver, client);
      }),
  };
}
