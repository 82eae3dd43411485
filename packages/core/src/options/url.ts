import { defaultPorts, parseAddress, type NodeAddress, type ServerKind } from '../address.ts';
import { invalid } from '../validate.ts';
import { normalizeCredentials, type Credentials, type StaticCredentials } from '../wire/credentials.ts';

export interface DeploymentUrl {
  readonly kind: ServerKind;
  readonly addresses: readonly NodeAddress[];
  readonly credentials: StaticCredentials;
  readonly name: string | undefined;
  readonly database: number | undefined;
  readonly secure: boolean;
}

/** A text from the environment may have several addresses, with commas, blanks or line breaks between them. */
export function splitAddresses(text: string): string[] {
  return text.split(/[\s,]+/).filter((one) => one !== '');
}

export function isUrl(text: string): boolean {
  return text.includes('://');
}

const urlPattern =
  /^(?:redis|valkey)(?<secure>s?)(?<sentinel>[+-]sentinel)?:\/\/(?:(?<auth>.*)@)?(?<hosts>[^/?#@]+)(?:\/(?<path>[^?#]*))?(?:\?(?<query>[^#]*))?(?:#(?<fragment>.*))?$/i;

/**
 * Reads a URL by hand, since the class `URL` allows only one host. Errors name the `option` and never show the text,
 * which may have a password.
 */
export function parseDeploymentUrl(text: string, option: string): DeploymentUrl {
  const parts = urlPattern.exec(text.trim())?.groups;
  if (parts === undefined) {
    const expected =
      "a URL like 'redis+sentinel://s1:26379,s2:26379/mymaster', or 'redis://localhost:6379' without Sentinel";
    throw invalid(option, expected, 'another text');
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

/** `/name`, `/name/2`, `/name?db=2`; or, as Lettuce has it, `/2#name` and `/2?sentinelMasterId=name`. */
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
    throw invalid(option, 'a URL that ends with /name, /name/2 or /name?db=2', 'another end');
  return {
    name: name ? percentDecode(name, option) : undefined,
    database: number ? Number(number) : undefined,
  };
}

/** `/2` or `?db=2`. */
function parseDatabase({ path, query, fragment }: Parts, option: string): Target {
  const { db, database = db, ...others } = Object.fromEntries(new URLSearchParams(query));
  const number = path?.replace(/\/$/, '') || database || '';
  if (fragment || Object.keys(others).length > 0 || !/^\d*$/.test(number)) {
    const expected =
      'a URL that ends with the number of a database, or redis+sentinel:// with the name of a master';
    throw invalid(option, expected, 'another end');
  }
  return { name: undefined, database: number === '' ? undefined : Number(number) };
}

/** Without the `@`, user and password look like a host. Errors must not show them. */
function parseHost(text: string, option: string, kind: ServerKind): NodeAddress {
  try {
    return parseAddress(text, defaultPorts[kind]);
  } catch {
    throw invalid(option, 'host, host:port or [IPv6]:port in the URL', 'another text');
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
    throw invalid(option, 'a URL in which % starts an escape, such as %25', 'a broken escape');
  }
}
