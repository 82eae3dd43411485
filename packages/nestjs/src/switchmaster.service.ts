import type { ModuleRef } from '@nestjs/core';
import { SwitchmasterError, type Resolver } from '@switchmaster/core';
import { unknownConnectionMessage } from './options.ts';
import {
  defaultConnectionName,
  getConnectionToken,
  getRedisToken,
  getResolverToken,
  type RedisReference,
} from './tokens.ts';

/**
 * Looks up clients and resolvers by name at run time. Every module can inject it. Call it from `onModuleInit()` or later:
 * while constructors run, the clients may not exist yet.
 *
 * @example
 * class Tenants {
 *   constructor(private readonly redis: SwitchmasterService) {}
 *
 *   visits(tenant: string) {
 *     return this.redis.getClient<Redis>(tenant).incr('visits');
 *   }
 * }
 */
export class SwitchmasterService {
  readonly #moduleRef: ModuleRef;

  constructor(moduleRef: ModuleRef) {
    this.#moduleRef = moduleRef;
  }

  /**
   * Returns the client that `@InjectRedis(redis)` would inject.
   *
   * @throws SwitchmasterError `INVALID_OPTION` if there is no such client.
   */
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- only the caller knows the library
  getClient<Client extends object = object>(redis: string | RedisReference = {}): Client {
    const found = this.findClient<Client>(redis);
    if (found) return found;
    const { connectionName = defaultConnectionName, client } =
      typeof redis === 'string' ? { connectionName: redis, client: undefined } : redis;
    if (this.#get(getConnectionToken(connectionName)) === undefined)
      throw notFound(unknownConnectionMessage(connectionName));
    if (client === undefined)
      throw notFound(`The connection '${connectionName}' has no client. Set its \`client\` option.`);
    const connection = connectionName === defaultConnectionName ? '' : `, '${connectionName}'`;
    throw notFound(
      `There is no client '${client}'. Import SwitchmasterModule.forFeature({ ${client}: ioredis() }${connection}).`,
    );
  }

  /** Like {@link getClient}, but returns `undefined` if there is no such client. */
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- only the caller knows the library
  findClient<Client extends object = object>(redis?: string | RedisReference): Client | undefined {
    return this.#get(getRedisToken(redis)) as Client | undefined;
  }

  /**
   * Returns the resolver that `@InjectResolver(connectionName)` would inject.
   *
   * @throws SwitchmasterError `INVALID_OPTION` if there is no such connection.
   */
  getResolver(connectionName?: string): Resolver {
    const resolver = this.#get(getResolverToken(connectionName));
    if (resolver === undefined) throw notFound(unknownConnectionMessage(connectionName));
    return resolver as Resolver;
  }

  #get(token: string): unknown {
    let instance: unknown;
    try {
      instance = this.#moduleRef.get(token, { strict: false });
    } catch {
      return undefined;
    }
    // Nest returns `null` for a provider whose factory has not finished.
    if (instance !== null) return instance;
    throw notFound(
      `${token} has not been created yet. Look it up in onModuleInit() or later, or inject it with @InjectRedis() or @InjectResolver().`,
    );
  }
}

function notFound(message: string): SwitchmasterError {
  return new SwitchmasterError('INVALID_OPTION', message);
}
