import {
  createServers,
  databaseIn,
  formatDeploymentUrl,
  parseDeploymentUrl,
  splitUrls,
  urlParts,
  type UrlParts,
} from '@switchmaster/core/internal/cli';

const plainScheme = /^(redis|valkey)s?:/i;

/** Whether the scheme of a URL lacks `+sentinel`. */
export function isPlainUrl(url: string | undefined): url is string {
  return url !== undefined && plainScheme.test(url);
}

/** The URLs in a list of sentinels, as one string. They cannot be reduced to addresses without losing TLS and credentials. */
export function urlIn(sentinels: unknown): string | undefined {
  const text = [sentinels]
    .flat()
    .filter((one) => typeof one === 'string')
    .join(',');
  return text.includes('://') ? text : undefined;
}

/** The `redis://` URL that is the only entry of a list of sentinels, if so. */
export function singlePlainUrl(sentinels: unknown): string | undefined {
  const url = urlIn(sentinels);
  return isPlainUrl(url) && splitUrls(url).length === 1 ? url : undefined;
}

export function sentinelUrlIn(sentinels: unknown): string | undefined {
  const url = urlIn(sentinels);
  return isPlainUrl(url) ? undefined : url;
}

export function usernameIn(url = ''): string | undefined {
  return /^[^:]+(?=:)/.exec(partsOf(url)[0]?.login ?? '')?.[0];
}

/** Whether a URL has credentials before its hosts. */
export function hasLogin(url = ''): boolean {
  return partsOf(url)[0]?.login !== undefined;
}

/** The master name, or the address of a standalone node. `undefined` if the URL has no name or is invalid. */
export function masterNameInUrl(url: string | undefined): string | undefined {
  try {
    return url === undefined ? undefined : createServers({ url }).name;
  } catch {
    return undefined;
  }
}

/** Merges a list of URLs. The CLI passes its URL in the option `sentinels`, where any list would name sentinels. */
export function asSingleUrl(text: string): string {
  return splitUrls(text).length > 1 ? formatDeploymentUrl(parseDeploymentUrl(text, 'sentinels')) : text;
}

/** Turns `redis://s1:26379/2` into `redis+sentinel://s1:26379?db=2`. */
export function asSentinelUrl(text: string): string {
  if (!plainScheme.test(text)) return text;
  return partsOf(text)
    .map((parts) => formatServers(parts, parts.scheme.replace(/^\w+$/, '$&+sentinel')))
    .join(',');
}

/** Removes the master name. */
export function withoutName(text: string): string {
  return partsOf(text)
    .map((parts) => formatServers(parts))
    .join(',');
}

/** Removes everything but the schemes and the hosts. Returns `undefined` if the text is not a URL. */
export function onlyHosts(text: string): string | undefined {
  const all = partsOf(text);
  return all[0]?.scheme ? all.map(({ scheme, hosts }) => `${scheme}://${hosts}`).join(',') : undefined;
}

function partsOf(text: string): UrlParts[] {
  return splitUrls(text).map(urlParts);
}

/** Keeps unknown parameters, so that core refuses them: one may ask for TLS. */
function formatServers(parts: UrlParts, scheme = parts.scheme): string {
  const { login, hosts, query } = parts;
  const pairs = query.split('&').filter((pair) => !/^((db|database|sentinel_?master_?id)=|$)/i.test(pair));
  if (databaseIn(parts) > 0) pairs.unshift(`db=${databaseIn(parts)}`);
  return `${scheme}://${login === undefined ? '' : `${login}@`}${hosts}${pairs.length > 0 ? '?' : ''}${pairs.join('&')}`;
}
