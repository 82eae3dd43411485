import {
  connectionString,
  defaultPorts,
  formatAddress,
  parseAddress,
  type NodeAddress,
  type ServerKind,
} from '../address.ts';
import { normalizeCredentials, type Credentials, type StaticCredentials } from '../auth/credentials.ts';
import { invalid, show } from '../validate.ts';
import { checkMasterName } from './master-name.ts';
import { splitUrls, urlParts } from './url-parts.ts';
import { onlyValue, parseQuery, percentDecode, type UrlQuery } from './url-query.ts';

export interface DeploymentUrl {
  readonly kind: ServerKind;
  readonly addresses: readonly NodeAddress[];
  /** From before the `@`. */
  readonly credentials: StaticCredentials;
  /** From the query. Sentinels get these instead of `credentials`. */
  readonly sentinelCredentials: StaticCredentials | undefined;
  readonly name: string | undefined;
  readonly database: number | undefined;
  /** The IP version to resolve host names to. `undefined` means both. */
  readonly family: 4 | 6 | undefined;
  readonly secure: boolean;
}

/** Splits a list of addresses at commas, semicolons and whitespace. */
export function splitAddresses(text: string): string[] {
  return text.split(/[\s,;]+/).filter((one) => one !== '');
}

export function isUrl(text: string): boolean {
  return text.includes('://');
}

const hidden = 'an invalid string (not shown, as it may contain a password)';

/**
 * Parses a URL, or a list of URLs that differ only in their hosts. `listOf` is what a list of `redis://` URLs names.
 * Errors name the `option` but never quote the URL, because it may contain a password.
 */
export function parseDeploymentUrl(text: string, option: string, listOf: ServerKind = 'node'): DeploymentUrl {
  const texts = splitUrls(text);
  if (texts.length === 1) return parseOne(text.trim(), option, 'node');
  return texts
    .map((one, index) => parseOne(one.replace(/[,;]$/, ''), `${option}[${index}]`, listOf))
    .reduce((first, next) => merge(first, next, option));
}

/** Parses one URL whose hosts are sentinels, whatever its scheme. */
export function parseSentinelUrl(text: string, option: string): DeploymentUrl {
  return parseOne(text.trim(), option, 'sentinel');
}

/** The inverse of {@link parseDeploymentUrl}. The result contains the passwords. */
export function formatDeploymentUrl(url: DeploymentUrl): string {
  const { username = '', password } = url.credentials;
  const scheme = `redis${url.secure ? 's' : ''}${url.kind === 'sentinel' ? '+sentinel' : ''}`;
  const login = password === undefined ? '' : `${[username, password].map(encodeURIComponent).join(':')}@`;
  const path = url.name === undefined ? '' : `/${encodeURIComponent(url.name)}`;
  const query = Object.entries({
    db: url.database,
    family: url.family,
    sentinelUsername: url.sentinelCredentials?.username,
    sentinelPassword: url.sentinelCredentials?.password,
  }).flatMap(([name, value]) => (value === undefined ? [] : `${name}=${encodeURIComponent(value)}`));
  const hosts = url.addresses.map(formatAddress).join(',');
  return `${scheme}://${login}${hosts}${path}${query.length > 0 ? '?' : ''}${query.join('&')}`;
}

/** Credentials must be in every URL, so that none is sent to a host that was listed without it. */
function merge(a: DeploymentUrl, b: DeploymentUrl, option: string): DeploymentUrl {
  const same = <T>(what: string, one: T, other: T): T => {
    if (JSON.stringify(one) === JSON.stringify(other)) return one;
    throw invalid(option, 'URLs that differ only in their hosts', `URLs with different ${what}`);
  };
  return {
    kind: same('schemes', a.kind, b.kind),
    secure: same('schemes', a.secure, b.secure),
    addresses: [...a.addresses, ...b.addresses],
    credentials: same('credentials', a.credentials, b.credentials),
    sentinelCredentials: same('sentinel credentials', a.sentinelCredentials, b.sentinelCredentials),
    name: same('master names', a.name ?? b.name, b.name ?? a.name),
    database: same('databases', a.database ?? b.database, b.database ?? a.database),
    family: same("values of 'family'", a.family ?? b.family, b.family ?? a.family),
  };
}

function parseOne(text: string, option: string, plainKind: ServerKind): DeploymentUrl {
  const { scheme, login: loginText, hosts, path, query, fragment } = urlParts(text);
  const sentinel = /sentinel/i.test(scheme);
  const kind = sentinel ? 'sentinel' : plainKind;
  const addresses = splitAddresses(hosts).map((host, index) => parseHost(host, `${option}[${index}]`, kind));
  if (addresses.length === 0) {
    const expected =
      "a URL like 'redis+sentinel://s1:26379,s2:26379/mymaster', or 'redis://localhost:6379' without Sentinel";
    throw invalid(option, expected, hidden);
  }
  const login = loginText === undefined ? {} : parseLogin(loginText, option);
  const parts = {
    scheme,
    segments: path.split('/').filter(Boolean),
    query: parseQuery(query, kind, option),
    fragment,
  };
  return {
    kind,
    addresses,
    credentials: { ...login, ...(kind === 'sentinel' && { isShared: true }) },
    sentinelCredentials: parseSentinelLogin(parts.query, option),
    ...(sentinel ? parseSentinelTarget(parts, option) : parseNodeTarget(parts, option)),
    family: parseFamily(parts.query, option),
    secure: /^(redis|valkey)s/i.test(scheme),
  };
}

interface Parts {
  readonly scheme: string;
  readonly segments: readonly string[];
  readonly query: UrlQuery;
  readonly fragment: string;
}

type Target = Pick<DeploymentUrl, 'name' | 'database'>;

/** Accepts `/name`, `/name/2` and `/name?db=2`, and Lettuce's `/2#name` and `/2?sentinelMasterId=name`. */
function parseSentinelTarget({ scheme, segments, query, fragment }: Parts, option: string): Target {
  const names = [...(query.sentinelMasterId ?? []), ...(fragment ? [percentDecode(fragment, option)] : [])];
  const [first, ...rest] = segments;
  for (const name of [...names, first && percentDecode(first, option)]) checkMasterName(name, option);
  const named = onlyOne(names, 'master name', option);
  const expected = 'a URL that ends with /name, /name/2 or /name?db=2';
  // In Celery's `sentinel://s1/2`, the path is the database.
  const lacksName = named !== undefined || (/^sentinel$/i.test(scheme) && /^\d+$/.test(segments.join('/')));
  return {
    name: lacksName ? named : first && percentDecode(first, option),
    database: parseDatabase(lacksName ? segments : rest, query, option, expected),
  };
}

/** Accepts `/2` and `?db=2`. */
function parseNodeTarget({ segments, query, fragment }: Parts, option: string): Target {
  const expected = 'a URL that ends with a database number (a master name requires redis+sentinel://)';
  if (fragment || query.sentinelMasterId) throw invalid(option, expected, 'a different path or query');
  return { name: undefined, database: parseDatabase(segments, query, option, expected) };
}

function parseDatabase(
  segments: readonly string[],
  { database = [], db = [] }: UrlQuery,
  option: string,
  expected: string,
): number | undefined {
  const numbers = [...segments, ...database, ...db];
  if (segments.length > 1 || !numbers.every((one) => /^\d+$/.test(one)))
    throw invalid(option, expected, 'a different path or query');
  const number = onlyOne(numbers, 'database', option);
  return number === undefined ? undefined : Number(number);
}

function onlyOne(values: readonly string[], what: string, option: string): string | undefined {
  const different = [...new Set(values)];
  if (different.length > 1)
    throw invalid(option, `one ${what} in the URL`, different.map(show).join(' and '));
  return different[0];
}

function parseFamily(query: UrlQuery, option: string): DeploymentUrl['family'] {
  const family = onlyValue(query, 'family', option) ?? '0';
  if (!/^(0|(IPv)?[46])$/i.test(family)) throw invalid(option, "0, 4 or 6 as 'family'", 'another value');
  return ([4, 6] as const).find((one) => family.endsWith(`${one}`));
}

/** If the `@` is missing, the username and password end up here, so the error must not quote the input. */
function parseHost(text: string, option: string, kind: ServerKind): NodeAddress {
  try {
    return parseAddress(text, defaultPorts[kind]);
  } catch {
    throw invalid(
      option,
      'host, host:port or [IPv6]:port in the URL',
      text.includes('=') ? connectionString : hidden,
    );
  }
}

function parseLogin(login: string, option: string): Credentials {
  if (/@[^@,]+:\d+[,;]|^(.+)@[^@,]+[,;]\1$/.test(login))
    throw invalid(option, 'a URL with credentials only before its first host', 'credentials for each host');
  const colon = login.indexOf(':');
  const [username, password] = [login.slice(0, Math.max(colon, 0)), login.slice(colon + 1)];
  return normalizeCredentials({
    username: percentDecode(username, option),
    password: percentDecode(password, option),
  });
}

function parseSentinelLogin(query: UrlQuery, option: string): StaticCredentials | undefined {
  const { username, password } = normalizeCredentials({
    username: onlyValue(query, 'sentinelUsername', option),
    password: onlyValue(query, 'sentinelPassword', option),
  });
  if (password !== undefined)
    return { username, password, origin: 'sentinelUsername and sentinelPassword in the URL' };
  if (username === undefined) return undefined;
  throw invalid(option, "'sentinelPassword' in the URL because it has 'sentinelUsername'", 'none');
}
