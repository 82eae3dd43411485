import type { LookupFunction } from 'node:net';
import { createSecureContext, type ConnectionOptions } from 'node:tls';
import type { ServerKind } from '../address.ts';
import { invalid, kindOf, knownKeys } from '../validate.ts';
import { boundCredentials } from '../wire/client-credentials.ts';
import {
  DynamicCredentials,
  isEmpty,
  normalizeCredentials,
  type CredentialsProvider,
  type CredentialsSource,
  type StaticCredentials,
} from '../wire/credentials.ts';
import type { ParsedServerOptions } from '../wire/dial.ts';
import { parseProviderResult, ProviderCredentials } from '../wire/provider-credentials.ts';
import type { DeploymentUrl } from './url.ts';

/** How to connect to sentinels, or to nodes. */
export interface ServerOptions {
  /** ACL user. Default: the server's `default` user, if a password is given. */
  readonly username?: string | undefined;
  /** Default: no authentication. An empty text means no password. A server without a password is used without. */
  readonly password?: string | undefined;
  /**
   * For credentials that change, in place of `username` and `password`: returns the valid ones. It is called for
   * every connection, several at once, so it should keep its answer until that is about to expire.
   */
  readonly credentials?: CredentialsProvider | undefined;
  /**
   * `true`, or options of `tls.connect()`. A node that is known by a host name is asked for under that name,
   * unless `servername` says otherwise. Default: plain TCP.
   */
  readonly tls?: boolean | ConnectionOptions | undefined;
  /** As of `net.connect()`: how host names become addresses, asked at every dial. Default: `dns.lookup`. */
  readonly lookup?: LookupFunction | undefined;
}

/** For a client that dials nodes by itself: the credentials that are valid now, and the options of TLS. */
export interface NodeConnectionOptions extends Omit<StaticCredentials, 'origin'> {
  readonly tls?: ConnectionOptions | undefined;
}

/** For options from `optionsFromEnv()`: the variables that hold the credentials, for error messages. */
export const credentialOrigins: WeakMap<object, string> = new WeakMap();

export const serverOptionNames: readonly string[] = ['username', 'password', 'credentials', 'tls', 'lookup'];

/**
 * Checks `sentinel` or `node`, and fills its gaps from the URL. The URL's user and password are for the nodes, as in other
 * libraries, and for sentinels that accept them. The `s` of `rediss` is for the servers that the URL names.
 */
export function parseServerOptions(
  option: ServerKind,
  url: DeploymentUrl | undefined,
  server: unknown = {},
): ParsedServerOptions {
  if (typeof server !== 'object' || server === null) throw invalid(option, 'an object', kindOf(server));
  knownKeys(server, `\`${option}\``, serverOptionNames);
  const { tls, lookup } = server as ServerOptions;
  if (lookup !== undefined && typeof lookup !== 'function')
    throw invalid(`${option}.lookup`, 'a function, as of net.connect()', kindOf(lookup));
  const parsed = parseCredentials(server, option, url);
  const origin = credentialOrigins.get(server);
  const own = origin === undefined || parsed instanceof DynamicCredentials ? parsed : { ...parsed, origin };
  return {
    credentials: url && isEmpty(own) && !isEmpty(url.credentials) ? url.credentials : own,
    tls: parseTls(tls, option) ?? (url?.secure && url.kind === option ? {} : undefined),
    lookup,
  };
}

/** Errors name only the types of wrong values, since the values may be secrets. */
function parseCredentials(
  { username, password, credentials }: ServerOptions,
  option: ServerKind,
  url: DeploymentUrl | undefined,
): CredentialsSource {
  for (const [key, value] of Object.entries({ username, password })) {
    if (value !== undefined && typeof value !== 'string') {
      const expected = `a string (for one that changes, give \`${option}.credentials\`)`;
      throw invalid(`${option}.${key}`, expected, kindOf(value));
    }
    if (value !== undefined && credentials !== undefined)
      throw invalid(`${option}.${key}`, `nothing beside \`${option}.credentials\``, kindOf(value));
  }
  if (credentials !== undefined) return parseProvider(credentials, `${option}.credentials`, url);
  if (!username || password !== undefined) return normalizeCredentials({ username, password });
  throw invalid(`${option}.password`, `a string, as \`${option}.username\` is given`, kindOf(password));
}

function parseProvider(
  provider: unknown,
  option: string,
  url: DeploymentUrl | undefined,
): DynamicCredentials {
  if (typeof provider !== 'function')
    throw invalid(option, 'a function that returns { username, password }', kindOf(provider));
  const call = (): unknown => (provider as CredentialsProvider)();
  return (
    boundCredentials(provider, url?.credentials) ??
    new ProviderCredentials({ option, identity: provider, call, parse: parseProviderResult })
  );
}

/** Reads certificates and keys once, so that a wrong one is refused now and not at each connection. */
function parseTls(tls: ServerOptions['tls'], option: ServerKind): ConnectionOptions | undefined {
  if (tls === undefined || typeof tls === 'boolean') return tls ? {} : undefined;
  if (typeof tls !== 'object' || tls === null)
    throw invalid(`${option}.tls`, 'true, false or options of tls.connect()', kindOf(tls));
  try {
    createSecureContext(tls);
    return tls;
  } catch (error) {
    // Node.js puts the received value at the end of its message.
    const why = (error as Error).message.replace(/\.? Received\b[^]*/, '');
    throw invalid(`${option}.tls`, 'options that tls.connect() can use', `'${why}'`);
  }
}
