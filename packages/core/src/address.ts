import { isIPv6 } from 'node:net';

/** Where a node listens. An IPv6 address stands without brackets. */
export interface NodeAddress {
  readonly host: string;
  readonly port: number;
}

export type ServerKind = 'sentinel' | 'node';

export const defaultPorts: Readonly<Record<ServerKind, number>> = { sentinel: 26379, node: 6379 };

export function isPort(port: number): boolean {
  return Number.isInteger(port) && port >= 1 && port <= 65_535;
}

/** Whether a text may be a host name or an IP address. */
export function isHost(text: string): boolean {
  return isIPv6Address(text) || (text.length <= 255 && /^[^\s\p{Cc}:/@?#[\]\\]+$/u.test(text));
}

/** The first call of `isIPv6()` takes 5 ms. An address without a colon does not need it. */
function isIPv6Address(text: string): boolean {
  return text.includes(':') && isIPv6(text);
}

/** The same text for the same address, however it was spelt: `host:port`, `[::1]:port`. */
export function addressKey({ host, port }: NodeAddress): string {
  return `${isIPv6Address(host) ? `[${canonicalIPv6(host)}]` : host.toLowerCase()}:${port}`;
}

export function sameAddress(a: NodeAddress, b: NodeAddress): boolean {
  return a.port === b.port && (a.host === b.host || addressKey(a) === addressKey(b));
}

/** `host:port`, or `[::1]:port` for an IPv6 address. */
export function formatAddress({ host, port }: NodeAddress): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/**
 * Reads `host`, `host:port`, `[::1]`, `[::1]:port` or a bare IPv6 address.
 *
 * @example
 * parseAddress('s1', 26379); // { host: 's1', port: 26379 }
 */
export function parseAddress(text: string, defaultPort: number): NodeAddress {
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
  // A URL has the canonical form of an address, and takes no zone.
  const canonical = new URL(`http://[${address}]`).hostname.slice(1, -1);
  return zone === undefined ? canonical : `${canonical}%${zone}`;
}

/**
 * The text of a wrong address for an error message. Parts that may be a password are left out: before an `@`, in a
 * URL, in place of a port.
 */
function quoteRedacted(text: string): string {
  const at = text.lastIndexOf('@');
  const shown = at === -1 ? text.replace(/:\/\/.*/s, '://...') : `...${text.slice(at)}`;
  return JSON.stringify(shown.replace(/:[^:/]*\p{L}[^:]*$/u, ':...'));
}
