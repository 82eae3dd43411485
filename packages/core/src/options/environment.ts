import { defaultPorts, formatAddress, isPort, type ServerKind } from '../address.ts';
import { tlsFromEnv } from '../cross-copy.ts';
import { SwitchmasterError } from '../errors.ts';
import { invalid, show } from '../validate.ts';
import { parseAddressString, parseLocation, type Location } from './addresses.ts';
import type { ResolverOptions } from './types.ts';
import { credentialOrigins, parseTls, type ServerOptions } from './server.ts';
import * as setting from './settings.ts';
import { checkSingleNode } from './single-node.ts';
import { checkVariables } from './refusals/check-variables.ts';
import { foreignSentinelVariables } from './refusals/variable-warnings.ts';
import { unknownVariablesIn } from './refusals/unknown-variables.ts';
import { expandJsonAddresses } from './json-addresses.ts';
import { splitUrls } from './url-parts.ts';
import { formatDeploymentUrl, isUrl, parseSentinelUrl, splitAddresses } from './url.ts';
import {
  allowsPlainNodes,
  envVarNamesFor,
  sourceIn,
  urlVariableIn,
  valueOf,
  variableIn,
  type DeploymentEnvironment,
  type Environment,
  type EnvironmentKey,
  type ServerEnvironment,
} from './variables.ts';
import { warnIgnored } from './warnings.ts';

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
      singleNode: read(env, 'singleNode', toBoolean),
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
 * @throws SwitchmasterError `INVALID_OPTION` if a variable is invalid, if none contains an address, or if one asks for
 * TLS, credentials or a database that would not be applied. Any other that is ignored causes a process warning.
 *
 * @example
 * const resolver = createResolver(optionsFromEnv());
 */
export function optionsFromEnv(env: Environment = process.env): ResolverOptions {
  const settings = settingsFromEnv(env);
  const { name, url, database, mapAddress, timeoutMs, singleNode } = settings;
  const sentinels = url ?? listedSentinels(env, settings);
  if (sentinels === undefined) throw noAddressError(env);
  const location = parseLocation(
    sentinels,
    sourceIn(env),
    url !== undefined && isUrl(url) ? 'node' : 'sentinel',
  );
  if (singleNode) checkSingleNode(location, 'SWITCHMASTER_SINGLE_NODE');
  for (const message of checkVariables(env, settings, location)) warnIgnored(message);
  const node = serverOptions(env, settings.node, 'node');
  const sentinel = serverOptions(env, settings.sentinel, 'sentinel');
  const isNodePlain = location.url?.secure && allowsPlainNodes(env, settings);
  return {
    sentinels: locationOption(sentinels, location, database),
    name: location.url?.name ?? name,
    sentinel,
    node: isNodePlain ? Object.assign(node ?? {}, { tls: false }) : node,
    ...((node?.tls || sentinel?.tls) && { [tlsFromEnv]: { node: node?.tls, sentinel: sentinel?.tls } }),
    ...(mapAddress && { mapAddress: setting.addressMap(mapAddress, () => 'SWITCHMASTER_MAP_ADDRESS') }),
    ...(timeoutMs !== undefined && { connectTimeoutMs: timeoutMs, commandTimeoutMs: timeoutMs }),
    ...(singleNode && { singleNode }),
  };
}

function noAddressError(env: Environment): SwitchmasterError {
  const foreign = [...foreignSentinelVariables(env), ...unknownVariablesIn(env)].join(', ');
  const hint = 'Set REDIS_SENTINELS (such as s1:26379,s2:26379), REDIS_URL or REDIS_HOST.';
  const unread = foreign && ` switchmaster does not read ${foreign}.`;
  return new SwitchmasterError(
    'INVALID_OPTION',
    `No Redis address was found in the environment. ${hint}${unread}`,
  );
}

/**
 * One `redis://` URL in a list of sentinels names a sentinel, as two do. Without a master name, or with the port 6379, it
 * can only be meant as a standalone node.
 */
function listedSentinels(env: Environment, { sentinels, name }: DeploymentEnvironment): string | undefined {
  if (sentinels === undefined || name === undefined) return sentinels;
  if (!/^(redis|valkey)s?:\/\//i.test(sentinels) || splitUrls(sentinels).length > 1) return sentinels;
  const url = parseSentinelUrl(sentinels, variableIn(env, 'sentinels') ?? 'sentinels');
  return url.addresses.some(({ port }) => port === defaultPorts.node) ? sentinels : formatDeploymentUrl(url);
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
  const sentinels = read(env, 'sentinels', (value, name) => {
    const text = expandJsonAddresses(value, name);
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

/**
 * The option `sentinels`. It also carries the database, which has no option, unless the URL has one. A list of URLs
 * becomes one, because in that option it would name sentinels.
 */
function locationOption(text: string, { addresses, url }: Location, database: number | undefined): string {
  if (url) {
    const isComplete = splitUrls(text).length === 1 && (database === undefined || url.database !== undefined);
    return isComplete ? text : formatDeploymentUrl({ ...url, database: url.database ?? database });
  }
  return database === undefined
    ? text
    : `redis+sentinel://${addresses.map(formatAddress).join(',')}?db=${database}`;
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
  parseTls(tls, tlsFiles.join(', ') || `${kind}.tls`);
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
  setting.checkMasterName(text, name);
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
