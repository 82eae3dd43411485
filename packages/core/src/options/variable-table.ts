// The variables that may be set without being applied: those of other programs, and ours where they conflict.

import { formatAddress, type ServerKind } from '../address.ts';
import type { Location } from './addresses.ts';
import { isDatabaseApplied, urlAsksForMore, type AppliedServer } from './applied-settings.ts';
import { serverTexts, tlsTexts } from './settings.ts';
import { splitUrls, urlParts } from './url-parts.ts';
import type { DeploymentEnvironment, EnvironmentKey } from './variables.ts';

/** What is in effect. */
export interface Applied extends Readonly<Record<ServerKind, AppliedServer>> {
  /** The variables that are set, trimmed. */
  readonly variables: ReadonlyMap<string, string>;
  readonly settings: DeploymentEnvironment;
  readonly location: Location;
  /** The variable that has the address. */
  readonly source: string;
  readonly usesSentinel: boolean;
  /** `any` for a program that selects no database. */
  readonly database: number | 'any';
}

export type VariableRow = readonly [
  /** A pattern for the names of other programs, or our settings. */
  names: RegExp | readonly EnvironmentKey[],
  /** Ignoring a variable for TLS, credentials or the database can do harm, so it is refused. */
  action: 'refuse' | 'warn',
  /** `$SOURCE` stands for the variable that has the address. */
  advice: string,
  /** Whether the value asks for nothing, or for what is in effect anyway. */
  isAccepted: (text: string, applied: Applied) => boolean,
];

const tlsSwitch = /^REDIS_((USE|ENABLE|REQUIRE)_(TLS|SSL)|SSL|SECURE|(TLS|SSL)_(ENABLED?|MODE|REQUIRED))$/;
const sentinelTlsSwitch = /^REDIS_SENTINEL_((USE|ENABLE)_(TLS|SSL)|SSL|(TLS|SSL)_(ENABLED?|MODE))$/;
const sentinelSwitch = /^REDIS_((USE|ENABLE)_SENTINELS?(_MODE)?|SENTINEL|SENTINELS?_(ENABLED?|MODE))$/;
const addressPart = '(_(HOSTS?|HOSTNAME|NODES?|IP|PORT|ADDR|ADDRESS|ENDPOINT|URI|URL))?';
/** Such as `REDIS_SENTINEL_1`, `REDIS_SENTINEL1_HOST` and `REDIS_SENTINEL_HOST_1`. */
const numberedSentinel = new RegExp(`^REDIS_SENTINELS?${addressPart}_?\\d+${addressPart}$`);
/** Not a prefix, because Kubernetes sets `REDIS_SENTINEL_SERVICE_HOST` and others for a Service named redis-sentinel. */
const sentinelLocation =
  /^REDIS_SENTINEL_((ENDPOINT|ADDR|URI|URL)S?|ADDRESS(ES)?|SERVERS|HOST_PORT_PAIRS|MASTER_SET|SERVICE(_NAME)?)$/;

const forSentinels = serverTexts.map((key) => `sentinel.${key}` as const);
const byAddress = '$SOURCE decides whether Sentinel is used';
const toUseSentinel =
  '$SOURCE names a standalone node. To use Sentinel, list the sentinels in REDIS_SENTINELS';
const useRedisDb = 'Set REDIS_DB instead. Data that was written without REDIS_DB is in database 0';
const byUrl = 'The URL in $SOURCE takes precedence';

// prettier-ignore
export const variableTable: readonly VariableRow[] = [
  // TLS
  [tlsSwitch, 'refuse', 'Set REDIS_TLS=1 instead', (text, { node }) => isOff(text) || node.tls],
  [/^REDIS_(SCHEME|PROTOCOL)$/, 'refuse', 'Set REDIS_TLS=1 instead', (text, { node }) => !/^(tls|ssl|rediss|valkeys)\b/i.test(text) || node.tls],
  [sentinelTlsSwitch, 'refuse', 'Set REDIS_SENTINEL_TLS=1 instead', (text, a) => isOff(text) || !a.usesSentinel || a.sentinel.tls],
  [/^REDIS_((TLS|SSL)_CA(_CERTS?)?|CA_CERTS?)(_FILE|_PATH)?$/, 'refuse', tlsFileAdvice('CA'), hasTlsFile('ca')],
  [/^REDIS_(TLS|SSL)_CERT(_FILE|_PATH)?$/, 'refuse', tlsFileAdvice('CERT'), hasTlsFile('cert')],
  [/^REDIS_(TLS|SSL)_KEY(_FILE|_PATH)?$/, 'refuse', tlsFileAdvice('KEY'), hasTlsFile('key')],
  [tlsTexts.map((key) => `node.${key}` as const), 'warn', 'TLS is turned off for the nodes', (_, a) => a.settings.node.tls !== false],
  [tlsTexts.map((key) => `sentinel.${key}` as const), 'warn', 'TLS is turned off for the sentinels', (_, a) => !a.usesSentinel || a.settings.sentinel.tls !== false],

  // Credentials. A container's entry point often reads a password file, and sets the password from it.
  [/^REDIS_USER$/, 'refuse', 'Set REDIS_USERNAME and REDIS_PASSWORD instead', (text, { node }) => text === 'default' || text === node.username],
  [/^REDIS_PASSWORD_FILE$/, 'refuse', 'Set SWITCHMASTER_NODE_PASSWORD_FILE instead', (_, { node }) => node.hasPassword],
  [/^REDIS_SENTINEL_PASSWORD_FILE$/, 'refuse', 'Set SWITCHMASTER_SENTINEL_PASSWORD_FILE instead', (_, a) => !a.usesSentinel || a.sentinel.hasPassword],
  [['node.username'], 'refuse', 'Set REDIS_PASSWORD too', (_, a) => hasOwnUser(a, 'node')],
  [['sentinel.username'], 'refuse', 'Set REDIS_SENTINEL_PASSWORD too', (_, a) => !a.usesSentinel || hasOwnUser(a, 'sentinel')],
  [['node.passwordFile', 'node.password'], 'refuse', 'It would replace the username in $SOURCE too. Set REDIS_USERNAME as well', (_, a) => keepsUrlUser(a, 'node')],
  [['sentinel.passwordFile', 'sentinel.password'], 'refuse', 'It would replace the sentinel username in $SOURCE too. Set REDIS_SENTINEL_USERNAME as well', (_, a) => keepsUrlUser(a, 'sentinel')],

  // The database. Bitnami's images set REDIS_DATABASE=redis, which names none.
  [/^REDIS_(DATABASE|DB_(INDEX|NUMBER))$/, 'refuse', useRedisDb, (text, a) => isDatabaseApplied(Number(text) || 0, a.database)],
  [/^REDIS_SENTINEL_DB$/, 'refuse', useRedisDb, (text, a) => !a.usesSentinel || isDatabaseApplied(Number(text), a.database)],
  [['database'], 'refuse', 'The URL in $SOURCE has another database. Set it in one place', (text, a) => isDatabaseApplied(Number(text), a.database)],

  // The address
  [['url'], 'refuse', '$SOURCE takes precedence, and lacks its TLS, credentials or database. Set REDIS_TLS, REDIS_USERNAME, REDIS_PASSWORD or REDIS_DB to match', (text, a) => isSource(text, a) || !urlAsksForMore(text, a.node, a.database)],
  [['url'], 'warn', '$SOURCE takes precedence', isSource],
  [['name'], 'warn', byUrl, (_, { settings, location }) => (location.url?.name ?? settings.name) === settings.name],
  [['sentinelPort'], 'warn', byUrl, (text, a) => !a.usesSentinel || (a.location.url?.addresses ?? []).every(({ port }) => text.split(':').at(-1) === `${port}`)],
  // Not `SWITCHMASTER_NAME`, which is applied as a label, nor `REDIS_TLS`, which is applied to the node.
  [/^(REDIS_(SENTINEL_(MASTER_NAME|NAME|MASTER|PORT|TLS)|MASTER_NAME)|SWITCHMASTER_SENTINEL_TLS)$/, 'warn', toUseSentinel, (_, a) => a.usesSentinel],
  [forSentinels, 'warn', toUseSentinel, (_, a) => a.usesSentinel],
  [sentinelSwitch, 'warn', byAddress, (text, a) => isOff(text) !== a.usesSentinel],
  [/^REDIS_MODE$/, 'warn', byAddress, (text, a) => (/sentinel|cluster/.exec(text.toLowerCase())?.[0] ?? 'node') === a.location.kind],
  [sentinelLocation, 'warn', toUseSentinel, (_, a) => a.usesSentinel || isSentinelOff(a)],
  [numberedSentinel, 'warn', 'List all sentinels in REDIS_SENTINELS', (text, a) => isFromKubernetes(text) || isSentinelOff(a) || isListed(text, a)],
];

/** Whether another program reads the sentinels' addresses from this variable. */
export function namesSentinels(name: string, text: string): boolean {
  return sentinelLocation.test(name) || (numberedSentinel.test(name) && !isFromKubernetes(text));
}

function tlsFileAdvice(suffix: string): string {
  return `Set SWITCHMASTER_NODE_${suffix} instead, and SWITCHMASTER_SENTINEL_${suffix} for sentinels with TLS`;
}

/** A file is not meant to apply while a switch turns TLS off. */
function hasTlsFile(file: 'ca' | 'cert' | 'key'): VariableRow[3] {
  return (path, { variables, settings, location, node, sentinel, usesSentinel }) => {
    if (settings.node.tls === false || isAnyOff(variables, tlsSwitch)) return true;
    // The nodes of a `rediss+sentinel:` URL default to the sentinels' files.
    const ofNodes = settings.node[file] ?? (location.url?.secure ? settings.sentinel[file] : undefined);
    const isSet = ofNodes && (!usesSentinel || !sentinel.tls || settings.sentinel[file]);
    return node.tls && (Boolean(isSet) || path === variables.get('NODE_EXTRA_CA_CERTS'));
  };
}

function hasOwnUser(applied: Applied, kind: ServerKind): boolean {
  return ['default', applied[kind].username].includes(applied.settings[kind].username ?? 'default');
}

function keepsUrlUser({ settings, location }: Applied, kind: ServerKind): boolean {
  const username = kind === 'node' ? intendedUsername(settings) : location.url?.sentinelCredentials?.username;
  return !username || username === 'default' || settings[kind].username !== undefined;
}

/** `app@` normally is a password. Beside a variable with another password, it is meant as a username. */
function intendedUsername({ url, sentinels = url, node }: DeploymentEnvironment): string | undefined {
  const { login } = urlParts(splitUrls(sentinels ?? '')[0] ?? '');
  const isPassword = login === node.password || login === encodeURIComponent(node.password ?? '');
  return isPassword ? undefined : login?.split(':')[0];
}

function isSource(text: string, { variables, source }: Applied): boolean {
  return text === variables.get(source);
}

/** Whether a host, port, address or URL belongs to one of the sentinels. */
function isListed(text: string, { usesSentinel, location }: Applied): boolean {
  const part = text.replace(/^.*(:\/\/|@)/, '').replace(/[/?#].*/, '');
  const forms = location.addresses.flatMap((one) => [one.host, String(one.port), formatAddress(one)]);
  return usesSentinel && forms.includes(part);
}

/** For a Service named redis-sentinel-1, Kubernetes sets `REDIS_SENTINEL_1_PORT` to a value like tcp://10.0.0.1:26379. */
function isFromKubernetes(text: string): boolean {
  return /^tcp:\/\/([\d.]+|\[.*\]):\d+$/.test(text);
}

function isSentinelOff({ variables }: Applied): boolean {
  return isAnyOff(variables, sentinelSwitch) || isAnyOff(variables, /^REDIS_MODE$/);
}

function isAnyOff(variables: Applied['variables'], names: RegExp): boolean {
  return [...variables].some(([name, text]) => names.test(name) && isOff(text));
}

function isOff(text: string): boolean {
  return /^(0|false|no|off|none|null|disabled?|standalone|single)$/i.test(text);
}
