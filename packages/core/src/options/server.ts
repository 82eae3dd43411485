import { isIP, type LookupFunction } from 'node:net';
import { createSecureContext, type ConnectionOptions } from 'node:tls';
import type { ServerKind } from '../address.ts';
import { invalid, kindOf, knownKeys, show } from '../validate.ts';
import { boundCredentials } from '../auth/client-credentials.ts';
import {
  DynamicCredentials,
  isEmpty,
  normalizeCredentials,
  type CredentialsProvider,
  type CredentialsSource,
  type StaticCredentials,
} from '../auth/credentials.ts';
import type { ParsedServerOptions } from '../wire/dial.ts';
import { parseProviderResult, ProviderCredentials } from '../auth/provider-credentials.ts';
import type { DeploymentUrl } from './url.ts';

/** Connection options for sentinels or for Redis nodes. */
export interface ServerOptions {
  /** The ACL username. Default: the `default` user. */
  readonly username?: string | undefined;
  /**
   * The password. It is ignored, with a warning, if the server requires none. Default, or an empty string: no
   * authentication.
   */
  readonly password?: string | undefined;
  /**
   * Returns the current credentials, for tokens and rotating passwords. Use it instead of `username` and `password`. It
   * is called for each new connection, so cache the result if the call is expensive.
   */
  readonly credentials?: CredentialsProvider | undefined;
  /**
   * `true`, or options for `tls.connect()`. `servername` defaults to the server's host name. `false` in `node` allows nodes
   * without TLS behind a `rediss+sentinel:` URL. Default: as the URL says, or plain TCP.
   */
  readonly tls?: boolean | ConnectionOptions | undefined;
  /** Resolves host names for each connection, as in `net.connect()`. Default `dns.lookup`. */
  readonly lookup?: LookupFunction | undefined;
}

/** The current credentials and the TLS options for nodes, for a client that opens its own connections. */
export interface NodeConnectionOptions extends Omit<StaticCredentials, 'origin'> {
  readonly tls?: ConnectionOptions | undefined;
}

/** For options from `optionsFromEnv()`: the variables that hold the credentials, for error messages. */
export const credentialOrigins: WeakMap<object, string> = new WeakMap();

export const serverOptionNames: readonly string[] = ['username', 'password', 'credentials', 'tls', 'lookup'];

/**
 * Parses the option `sentinel` or `node`, with defaults from the URL. The URL's credentials apply to both. A `rediss`
 * scheme requires TLS of the kind of server that the URL lists.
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
    throw invalid(`${option}.lookup`, 'a function like dns.lookup()', kindOf(lookup));
  const fromUrl = (option === 'sentinel' && url?.sentinelCredentials) || url?.credentials;
  const parsed = parseCredentials(server, option, fromUrl);
  const origin = credentialOrigins.get(server);
  const explicit =
    origin === undefined || parsed instanceof DynamicCredentials ? parsed : { ...parsed, origin };
  return {
    credentials: fromUrl && isEmpty(explicit) && !isEmpty(fromUrl) ? fromUrl : explicit,
    tls: parseTls(tls ?? undefined, `${option}.tls`) ?? (url?.secure && url.kind === option ? {} : undefined),
    lookup,
    family: url?.family,
    replied: new Set(),
  };
}

/** Errors show only the type of an invalid value, because the value may be a secret. */
function parseCredentials(
  server: ServerOptions,
  option: ServerKind,
  fromUrl: StaticCredentials | undefined,
): CredentialsSource {
  // `null` is the default in ioredis' options, and what an empty value in YAML becomes.
  const username = server.username ?? undefined;
  const password = server.password ?? undefined;
  const { credentials } = server;
  for (const [key, value] of Object.entries({ username, password })) {
    if (value !== undefined && typeof value !== 'string') {
      const expected = `a string (for rotating credentials, use \`${option}.credentials\`)`;
      throw invalid(`${option}.${key}`, expected, kindOf(value));
    }
    if (value !== undefined && credentials !== undefined)
      throw invalid(`${option}.${key}`, `no value because \`${option}.credentials\` is set`, kindOf(value));
  }
  if (credentials !== undefined) return parseProvider(credentials, `${option}.credentials`, fromUrl);
  if (!username || password !== undefined) return normalizeCredentials({ username, password });
  throw invalid(
    `${option}.password`,
    `a string because \`${option}.username\` is set`,
    kindOf(server.password),
  );
}

function parseProvider(
  provider: unknown,
  option: string,
  fromUrl: StaticCredentials | undefined,
): DynamicCredentials {
  if (typeof provider !== 'function')
    throw invalid(option, 'a function that returns { username, password }', kindOf(provider));
  const call = (): unknown => (provider as CredentialsProvider)();
  return (
    boundCredentials(provider, fromUrl) ??
    new ProviderCredentials({ option, identity: provider, call, parse: parseProviderResult })
  );
}

/** Loads certificates and keys once, so that an invalid one fails now instead of at each connection. */
export function parseTls(tls: ServerOptions['tls'], option: string): ConnectionOptions | undefined {
  if (tls === undefined || typeof tls === 'boolean') return tls ? {} : undefined;
  if (typeof tls !== 'object') throw invalid(option, 'true, false or options of tls.connect()', kindOf(tls));
  checkServername(tls.servername, `${option}.servername`);
  try {
    createSecureContext(tls);
    return tls;
  } catch (error) {
    // Node.js appends the received value, which may be a key, to its message.
    const reason = (error as Error).message.replace(/\.? Received\b[^]*/, '');
    throw invalid(option, 'options that tls.connect() can use', `'${reason}'`);
  }
}

/** `tls.connect()` would throw at each connection. */
export function checkServername(servername: string | undefined, option: string): void {
  if (!servername || !isIP(servername)) return;
  const fix = 'Remove it: without it, a certificate is verified against the address of its server';
  throw invalid(option, 'a host name', `the IP address ${show(servername)}. ${fix}`);
}
