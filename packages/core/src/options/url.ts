import { defaultPorts, parseAddress, type NodeAddress, type ServerKind } from '../address.ts';
import { invalid } from '../validate.ts';
import { normalizeCredentials, type Credentials, type StaticCredentials } from '../auth/credentials.ts';

export interface DeploymentUrl {
  readonly kind: ServerKind;
  readonly addresses: readonly NodeAddress[];
  readonly credentials: StaticCredentials;
  readonly name: string | undefined;
  readonly database: number | undefined;
  readonly secure: boolean;
}

/** Splits a list of addresses at commas and whitespace. */
export function splitAddresses(text: string): string[] {
  return text.split(/[\s,]+/).filter((one) => one !== '');
}

export function isUrl(text: string): boolean {
  return text.includes('://');
}

const urlPattern =
  /^(?:redis|valkey)(?<secure>s?)(?<sentinel>[+-]sentinel)?:\/\/(?:(?<auth>.*)@)?(?<hosts>[^/?#@]+)(?:\/(?<path>[^?#]*))?(?:\?(?<query>[^#]*))?(?:#(?<fragment>.*))?$/i;

/**
 * Parses a URL without the `URL` class, which allows only one host. Errors name the `option` but never quote the URL,
 * because it may contain a password.
 */
export function parseDeploymentUrl(text: string, option: string): DeploymentUrl {
  const parts = urlPattern.exec(text.trim())?.groups;
  if (parts === undefined) {
    const expected =
      "a URL like 'redis+sentinel://s1:26379,s2:26379/mymaster', or 'redis://localhost:6379' without Sentinel";
    throw invalid(option, expected, 'an invalid string (not shown, as it may contain a password)');
  }
  const { secure, sentinel, auth, hosts = '' } = parts;
  const kind = sentinel ? 'sentinel' : 'node';
  return {
    kind,
    addresses: splitAddresses(hosts).map((host, index) => parseHost(host, `${option}[${index}]`, kind)),
    credentials: { ...parseAuth(auth, option), ...(kind === 'sentinel' && { isShared: true }) },
    ...(kind === 'sentinel' ? parseTarget(parts, option) : parseDatabase(parts, option)),
    secure: secure !== '',
  };
}

type Target = Pick<DeploymentUrl, 'name' | 'database'>;
type Parts = Partial<Record<string, string>>;

/** Accepts `/name`, `/name/2` and `/name?db=2`, and Lettuce's `/2#name` and `/2?sentinelMasterId=name`. */
function parseTarget({ path = '', query, fragment }: Parts, option: string): Target {
  const {
    db,
    database = db,
    sentinelMasterId = fragment,
    ...others
  } = Object.fromEntries(new URLSearchParams(query));
  const segments = path.split('/').filter((one) => one !== '');
  const name = sentinelMasterId || segments.shift();
  const [number = database, ...rest] = segments;
  if (rest.length > 0 || Object.keys(others).length > 0 || !/^\d*$/.test(number ?? ''))
    throw invalid(option, 'a URL that ends with /name, /name/2 or /name?db=2', 'a different path or query');
  return {
    name: name ? percentDecode(name, option) : undefined,
    database: number ? Number(number) : undefined,
  };
}

/** Accepts `/2` and `?db=2`. */
function parseDatabase({ path, query, fragment }: Parts, option: string): Target {
  const { db, database = db, ...others } = Object.fromEntries(new URLSearchParams(query));
  const number = path?.replace(/\/$/, '') || database || '';
  if (fragment || Object.keys(others).length > 0 || !/^\d*$/.test(number)) {
    const expected = 'a URL that ends with a database number (a master name requires redis+sentinel://)';
    throw invalid(option, expected, 'a different path or query');
  }
  return { name: undefined, database: number === '' ? undefined : Number(number) };
}

/** If the `@` is missing, the username and password end up here, so the error must not quote the input. */
function parseHost(text: string, option: string, kind: ServerKind): NodeAddress {
  try {
    return parseAddress(text, defaultPorts[kind]);
  } catch {
    throw invalid(
      option,
      'host, host:port or [IPv6]:port in the URL',
      'an invalid string (not shown, as it may contain a password)',
    );
  }
}

function parseAuth(auth: string | undefined, option: string): Credentials {
  if (auth === undefined) return {};
  const colon = auth.indexOf(':');
  if (colon === -1) return normalizeCredentials({ password: percentDecode(auth, option) });
  const [username, password] = [auth.slice(0, colon), auth.slice(colon + 1)];
  return normalizeCredentials({
    username: percentDecode(username, option),
    password: percentDecode(password, option),
  });
}

function percentDecode(text: string, option: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw invalid(option, 'a percent-encoded URL (write % as %25)', 'an invalid percent-escape');
  }
}
