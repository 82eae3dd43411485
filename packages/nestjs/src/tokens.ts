export const defaultConnectionName = 'default';

/** Identifies a client: the default client of a connection, or one registered with `forFeature()`. */
export interface RedisReference {
  /** The `connectionName` passed to `forRoot()`. Default: `'default'`. */
  readonly connectionName?: string | undefined;
  /** The client's key in `forFeature()`. Default: the client of `forRoot()`. */
  readonly client?: string | undefined;
}

/**
 * The injection token of a client, for `inject: […]` and `overrideProvider(…)`.
 *
 * @param redis A connection name, or a reference to a client of `forFeature()`. Default: the default connection.
 *
 * @example
 * const module = await Test.createTestingModule({ imports: [AppModule] })
 *   .overrideProvider(getRedisToken())
 *   .useValue({ get: async () => 'a value' })
 *   .compile();
 */
export function getRedisToken(redis: string | RedisReference = {}): string {
  const { connectionName, client } =
    typeof redis === 'string' ? { connectionName: redis, client: undefined } : redis;
  return token('redis', connectionName) + (client === undefined ? '' : `:${client}`);
}

/**
 * The injection token of a connection's resolver.
 *
 * @example
 * useFactory: (resolver: Resolver) => sentinelTransport(resolver),
 * inject: [getResolverToken()],
 */
export function getResolverToken(connectionName?: string): string {
  return token('resolver', connectionName);
}

/** The token of a `NamedConnection`. It is always global, regardless of `isGlobal`. */
export function getConnectionToken(connectionName?: string): string {
  return token('connection', connectionName);
}

/** The inverse of {@link getConnectionToken}. Returns `undefined` for any other token. */
export function connectionNameOf(candidate: unknown): string | undefined {
  const prefix = getConnectionToken('');
  return typeof candidate === 'string' && candidate.startsWith(prefix)
    ? candidate.slice(prefix.length)
    : undefined;
}

/** The token of the application's `Connections`. */
export const connectionsToken = 'switchmaster:connections';

// Tokens are strings, so that two copies of this package agree on them and Nest's errors are readable.
function token(kind: string, connectionName: string = defaultConnectionName): string {
  return `switchmaster:${kind}:${connectionName}`;
}
