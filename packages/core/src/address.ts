import { isIPv6 } from 'node:net';

/** The address of a Redis node or a sentinel. An IPv6 `host` has no brackets. */
export interface NodeAddress {
  readonly host: string;
  readonly port: number;
}

/** A sentinel, or a Redis node (a master or a replica). */
export type ServerKind = 'sentinel' | 'node';

export const defaultPorts: Readonly<Record<ServerKind, number>> = { sentinel: 26379, node: 6379 };

export function isPort(port: number): boolean {
  return Number.isInteger(port) && port >= 1 && port <= 65_535;
}

/** Whether a string is a plausible host name or IP address. */
export function isHost(text: string): boolean {
  return isIPv6Address(text) || (text.length <= 255 && /^[^\s\p{Cc}:/@?#=[\]\\]+$/u.test(text));
}

/** The first call of `isIPv6()` takes 5 ms, so it is skipped for strings without a colon. */
function isIPv6Address(text: string): boolean {
  return text.includes(':') && isIPv6(text);
}

/** Returns a canonical string for an address, for use as a map key. Case and IPv6 notation do not affect it. */
export function addressKey({ host, port }: NodeAddress): string {
  return `${isIPv6Address(host) ? `[${canonicalIPv6(host)}]` : host.toLowerCase()}:${port}`;
}

/** Whether two addresses are equal, ignoring case and IPv6 notation. Host names are not resolved. */
export function sameAddress(a: NodeAddress, b: NodeAddress): boolean {
  return a.port === b.port && (a.host === b.host || addressKey(a) === addressKey(b));
}

/** Formats an address as `host:port`, or as `[::1]:port` for IPv6. */
export function formatAddress({ host, port }: NodeAddress): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/** Describes an address with `=`, such as a part of `host:6380,password=…,ssl=True`, without showing it. */
export const connectionString =
  'a string with `=` (not shown, as it may contain a password). Write a connection string as a URL, such as rediss://:PASSWORD@host:6380, or rediss+sentinel://:PASSWORD@s1:26379/mymaster with Sentinel. Without TLS, write redis for rediss';

/**
 * Parses `host`, `host:port`, `[::1]`, `[::1]:port` or a bare IPv6 address. Throws a `TypeError` for anything else.
 *
 * @example
 * parseAddress('s1', 26379); // { host: 's1', port: 26379 }
 */
export function parseAddress(text: string, defaultPort: number): NodeAddress {
  if (text.includes('=')) throw new TypeError(`expected an address, got ${connectionString}`);
  const { host, port } = split(text);
  if (host === undefined)
    throw new TypeError(`expected host, host:port or [IPv6]:port, got ${quoteRedacted(text)}`);
  const number = port === undefined ? defaultPort : Number(port);
  if (!isPort(number))
    throw new TypeError(`expected a port from 1 to 65535, got ${number} in ${quoteRedacted(text)}`);
  return Object.freeze({ host, port: number });
}

function split(text: string): { host?: string | undefined; port?: string | undefined } {
  if (isIPv6Address(text)) return { host: text };
  const bracketed = /^\[(?<host>[^\]]*)\](:(?<port>\d+))?$/.exec(text)?.groups;
  if (bracketed !== undefined) return isIPv6Address(bracketed['host'] ?? '') ? bracketed : {};
  return /^(?<host>[^\s:/@?#[\]\\]+)(:(?<port>\d+))?$/.exec(text)?.groups ?? {};
}

function canonicalIPv6(host: string): string {
  const [address = '', zone] = host.split('%');
  // `URL` normalizes IPv6 addresses, but does not accept a zone ID.
  const canonical = new URL(`http://[${address}]`).hostname.slice(1, -1);
  return zone === undefined ? canonical : `${canonical}%${zone}`;
}

/** Quotes an invalid address for an error message, without the parts that could be a password. */
function quoteRedacted(text: string): string {
  const at = text.lastIndexOf('@');
  const shown = at === -1 ? text.replace(/:\/\/.*/s, '://...') : `...${text.slice(at)}`;
  return JSON.stringify(shown.replace(/:[^:/]*\p{L}[^:]*$/u, ':...'));
}
