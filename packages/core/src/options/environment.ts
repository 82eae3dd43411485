import { defaultPorts, formatAddress, isPort, type ServerKind } from '../address.ts';
import { renameOptionsInError, SwitchmasterError } from '../errors.ts';
import { invalid, kindOf, show } from '../validate.ts';
import { parseAddressString, parseLocation, type Location } from './addresses.ts';
import type { ResolverOptions } from './types.ts';
import { credentialOrigins, parseServerOptions, type ServerOptions } from './server.ts';
import * as setting from './settings.ts';
import { isUrl, splitAddresses } from './url.ts';

/** Numbers and booleans are accepted because validated configuration, such as Nest's `ConfigService`, has them. */
type Environment = Readonly<Record<string, string | number | boolean | null | undefined>>;

/** The settings for sentinels or for nodes that were found in environment variables. */
export type ServerEnvironment = setting.ServerSettings;

/** The settings that were found in environment variables. */
export interface DeploymentEnvironment {
  readonly name?: string;
  /** A Sentinel URL or the URL of a standalone node. Never set together with `sentinels`. */
  readonly url?: string;
  /** Comma-separated addresses. */
  readonly sentinels?: string;
  readonly database?: number;
  /** Maps announced addresses to the addresses to connect to. */
  readonly mapAddress?: Readonly<Record<string, string>>;
  readonly timeoutMs?: number;
  readonly sentinel: ServerEnvironment;
  readonly node: ServerEnvironment;
}

/** A setting that can come from an environment variable. */
export type EnvironmentKey =
  | Exclude<keyof DeploymentEnvironment, ServerKind>
  | 'sentinelPort'
  | 'host'
  | 'port'
  | `${ServerKind}.${keyof ServerEnvironment}`;

/** Variable names that other programs commonly use. They have a lower precedence than `SWITCHMASTER_*`. */
const commonVariables: Readonly<Partial<Record<EnvironmentKey, readonly string[]>>> = {
  name: ['REDIS_SENTINEL_MASTER_NAME', 'REDIS_SENTINEL_NAME', 'REDIS_SENTINEL_MASTER', 'REDIS_MASTER_NAME'],
  url: ['REDIS_URL'],
  sentinels: [
    'SWITCHMASTER_SENTINELS',
    'REDIS_SENTINELS',
    'REDIS_SENTINEL_HOSTS',
    'REDIS_SENTINEL_NODES',
    'REDIS_SENTINEL_HOST',
  ],
  sentinelPort: ['REDIS_SENTINEL_PORT'],
  host: ['REDIS_HOST'],
  port: ['REDIS_PORT'],
  database: ['REDIS_DB'],
  'sentinel.username': ['REDIS_SENTINEL_USERNAME'],
  'sentinel.password': ['REDIS_SENTINEL_PASSWORD'],
  // REDIS_TLS applies to sentinels too: a failed handshake is better than a password sent in plain text.
  'sentinel.tls': ['REDIS_SENTINEL_TLS', 'REDIS_TLS'],
  'node.username': ['REDIS_USERNAME'],
  'node.password': ['REDIS_PASSWORD'],
  'node.tls': ['REDIS_TLS'],
};

/** The environment variables for a setting, in order of precedence. */
export function envVarNamesFor(key: EnvironmentKey): readonly string[] {
  const suffix = key === 'sentinels' ? 'sentinel' : key.replace('.', '_');
  const own = `SWITCHMASTER_${suffix.replaceAll(/[A-Z]/g, '_$&').toUpperCase()}`;
  return key === 'host' || key === 'port' || key === 'sentinelPort'
    ? (commonVariables[key] ?? [])
    : [own, ...(commonVariables[key] ?? [])];
}

/**
 * Reads all `SWITCHMASTER_*` and `REDIS_*` variables. Used by both `optionsFromEnv()` and the CLI.
 *
 * @throws SwitchmasterError `INVALID_OPTION`, naming the invalid variable.
 */
export function settingsFromEnv(env: Environment = process.env): DeploymentEnvironment {
  return {
    ...omitUndefined({
      name: read(env, 'name', toName),
      ...locationInEnv(env),
      database: read(env, 'database', toDatabase),
      mapAddress: read(env, 'mapAddress', setting.mappings),
      timeoutMs: read(env, 'timeoutMs', setting.milliseconds),
    }),
    sentinel: serverIn(env, 'sentinel'),
    node: serverIn(env, 'node'),
  };
}

/**
 * Builds resolver options from common environment variables, such as `REDIS_SENTINELS`, `REDIS_SENTINEL_MASTER_NAME`,
 * `REDIS_PASSWORD`, `REDIS_SENTINEL_PASSWORD` and `REDIS_URL`. If no variable lists sentinels, the options are for the
 * standalone node in `REDIS_URL` or `REDIS_HOST`.
 *
 * @throws SwitchmasterError `INVALID_OPTION` if a variable is invalid, or if none contains an address.
 *
 * @example
 * const resolver = createResolver(optionsFromEnv());
 */
export function optionsFromEnv(env: Environment = process.env): ResolverOptions {
  const { name, url, sentinels = url, database, mapAddress, timeoutMs, ...servers } = settingsFromEnv(env);
  if (sentinels === undefined) {
    const hint = 'Set REDIS_SENTINELS (such as s1:26379,s2:26379), REDIS_URL or REDIS_HOST.';
    throw new SwitchmasterError('INVALID_OPTION', `No Redis address was found in the environment. ${hint}`);
  }
  const variable = url === undefined ? variableIn(env, 'sentinels') : urlVariableIn(env);
  const location = parseLocation(sentinels, variable ?? 'REDIS_HOST', 'sentinel');
  return {
    sentinels: database === undefined ? sentinels : withDatabase(sentinels, location, database),
    name: location.url?.name ?? name,
    sentinel: serverOptions(env, servers.sentinel, 'sentinel'),
    node: serverOptions(env, servers.node, 'node'),
    ...(mapAddress && { mapAddress: setting.addressMap(mapAddress, () => 'SWITCHMASTER_MAP_ADDRESS') }),
    ...(timeoutMs !== undefined && { connectTimeoutMs: timeoutMs, commandTimeoutMs: timeoutMs }),
  };
}

function valueOf(env: Environment, name: string): string {
  const value = env[name] ?? '';
  if (['string', 'number', 'boolean'].includes(typeof value)) return String(value);
  throw invalid(name, 'a string, a number or a boolean', kindOf(value));
}

function variableIn(env: Environment, key: EnvironmentKey): string | undefined {
  return envVarNamesFor(key).find((name) => valueOf(env, name).trim());
}

/** A Sentinel URL takes precedence over the URL of a standalone node. */
function urlVariableIn(env: Environment): string | undefined {
  const hasSentinels = (name: string): boolean =>
    /^\s*(redis|valkey)s?[+-]sentinel:/i.test(valueOf(env, name));
  return envVarNamesFor('url').find(hasSentinels) ?? variableIn(env, 'url');
}

function read<T>(
  env: Environment,
  key: EnvironmentKey,
  parse: (text: string, name: string) => T,
): T | undefined {
  const name = variableIn(env, key);
  return name === undefined ? undefined : parse(valueOf(env, name), name);
}

/** In order of precedence: sentinels, a URL, a host. */
function locationInEnv(env: Environment): Pick<DeploymentEnvironment, 'url' | 'sentinels'> {
  const port = read(env, 'sentinelPort', toPort);
  const sentinels = read(env, 'sentinels', (text, name) => {
    if (port === undefined || isUrl(text)) return trim(text);
    const addresses = splitAddresses(text).map((one) => parseAddressString(one, name, port));
    return addresses.map(formatAddress).join(',');
  });
  if (sentinels !== undefined) return { sentinels };
  const urlVariable = urlVariableIn(env);
  if (urlVariable !== undefined) return { url: trim(valueOf(env, urlVariable)) };
  const host = read(env, 'host', (text, name) =>
    parseAddressString(trim(text), name, read(env, 'port', toPort) ?? defaultPorts.node),
  );
  return host ? { url: `redis://${formatAddress(host)}` } : {};
}

function serverIn(env: Environment, kind: ServerKind): ServerEnvironment {
  const texts = setting.serverTexts.map(
    (key) => [key, read(env, `${kind}.${key}`, key === 'password' ? firstLine : trim)] as const,
  );
  return omitUndefined({ ...Object.fromEntries(texts), tls: read(env, `${kind}.tls`, toBoolean) });
}

/** Adds the database to the URL, because there is no option for it. A database that is already in the URL wins. */
function withDatabase(text: string, { addresses, url }: Location, database: number): string {
  if (!url) return `redis+sentinel://${addresses.map(formatAddress).join(',')}?db=${database}`;
  if (url.database !== undefined) return text;
  // The query goes before `#name`. The password may contain `#` and `?` too.
  const [, login = '', target = '', fragment = ''] = /^(.*@)?([^#]*)(.*)$/s.exec(text) ?? [];
  return `${login}${target}${target.includes('?') ? '&' : '?'}db=${database}${fragment}`;
}

function serverOptions(
  env: Environment,
  server: ServerEnvironment,
  kind: ServerKind,
): ServerOptions | undefined {
  const nameOf = (key: keyof ServerEnvironment): string =>
    variableIn(env, `${kind}.${key}`) ?? envVarNamesFor(`${kind}.${key}`).at(-1) ?? key;
  const { username, passwordFile } = server;
  const password = passwordFile
    ? firstLine(setting.file(passwordFile, nameOf('passwordFile')))
    : server.password;
  const tls = setting.tls(server, nameOf);
  const tlsFiles = (['ca', 'cert', 'key'] as const).filter((key) => server[key]).map(nameOf);
  try {
    if (tls) parseServerOptions(kind, undefined, { tls });
  } catch (error) {
    throw renameOptionsInError(error as Error, { [`${kind}.tls`]: tlsFiles.join('`, `') });
  }
  // A username without a password is ignored: the password variable was probably set to an empty string.
  if (password === undefined) return tls ? { tls } : undefined;
  const options = { username, password, ...(tls && { tls }) };
  credentialOrigins.set(
    options,
    `${nameOf('username')} and ${nameOf(passwordFile ? 'passwordFile' : 'password')}`,
  );
  return options;
}

function omitUndefined<T extends object>(values: T): { [K in keyof T]?: Exclude<T[K], undefined> } {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as {
    [K in keyof T]?: Exclude<T[K], undefined>;
  };
}

const trim = (text: string): string => text.trim();

/** Passwords are not trimmed, because their spaces may be intended. */
const firstLine = (text: string): string => text.split(/[\r\n]/, 1)[0] ?? '';

/** If a Kubernetes service is named redis, Kubernetes sets REDIS_PORT to a value like tcp://10.0.0.1:6379. */
function toPort(text: string, name: string): number {
  const port = Number(/^\w+:\/\/.*:(\d+)$/.exec(trim(text))?.[1] ?? text);
  if (isPort(port)) return port;
  throw invalid(name, 'a port from 1 to 65535', show(text));
}

function toName(text: string, name: string): string {
  if (/^\S+$/.test(trim(text))) return trim(text);
  throw invalid(name, "a master name without whitespace, such as 'mymaster'", show(text));
}

function toDatabase(text: string, name: string): number {
  if (/^\s*\d+\s*$/.test(text)) return Number(text);
  throw invalid(name, 'a database number', show(text));
}

function toBoolean(text: string, name: string): boolean {
  const isOn = setting.onOrOff(text);
  if (isOn === undefined) throw invalid(name, '1 or 0', show(text));
  return isOn;
}
