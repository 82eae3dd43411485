import {
  connectionString,
  defaultPorts,
  formatAddress,
  isHost,
  isPort,
  parseAddress,
  type NodeAddress,
  type ServerKind,
} from '../address.ts';
import { messageOf, SwitchmasterError } from '../errors.ts';
import { invalid, kindOf, show } from '../validate.ts';
import { expandJsonAddresses } from './json-addresses.ts';
import { isUrl, parseDeploymentUrl, splitAddresses, type DeploymentUrl } from './url.ts';

/** The parsed value of `sentinels`, `nodes` or `url`. */
export interface Location {
  readonly kind: ServerKind;
  readonly addresses: readonly NodeAddress[];
  /** Set if the value was a URL, which can also contain a name, a database and credentials. */
  readonly url?: DeploymentUrl;
}

/** Parses addresses or URLs. `kind` does not apply to a single URL, which has it in its scheme. */
export function parseLocation(input: unknown, option: string, kind: ServerKind): Location {
  const value = typeof input === 'string' ? expandJsonAddresses(input, option) : input;
  // The caller may have split a URL with several hosts at its commas.
  const text = Array.isArray(value) && typeof value[0] === 'string' ? value.join(',') : value;
  if (typeof text !== 'string' || !isUrl(text))
    return { kind, addresses: parseAddresses(value, option, kind) };
  const url = parseDeploymentUrl(text, option, kind);
  return { kind: url.kind, addresses: url.addresses, url };
}

export const expectedAddresses: Readonly<Record<ServerKind, string>> = {
  sentinel: "one or more sentinel addresses, such as [{ host: 's1', port: 26379 }]",
  node: "one or more node addresses, such as ['localhost:6379']",
};

function parseAddresses(value: unknown, option: string, kind: ServerKind): NodeAddress[] {
  const list: unknown = typeof value === 'string' ? splitAddresses(value) : value;
  // Allow a trailing separator, and several addresses inside an array element.
  const all = Array.isArray(list)
    ? list.flatMap((one: unknown) => (typeof one === 'string' ? one.split(/[\s,;]*[,;][\s,;]*/) : [one]))
    : [];
  const addresses = all.filter((one) => typeof one !== 'string' || one.trim() !== '');
  if (addresses.length === 0)
    throw invalid(option, expectedAddresses[kind], Array.isArray(list) ? 'an empty list' : show(list));
  return addresses.map((one, index) => parseAddressOption(one, `${option}[${index}]`, kind));
}

function parseAddressOption(address: unknown, option: string, kind: ServerKind = 'sentinel'): NodeAddress {
  if (typeof address === 'string') return parseAddressString(address.trim(), option, defaultPorts[kind]);
  const value = (address ?? {}) as { readonly host?: unknown; readonly port?: unknown };
  const host = typeof value.host === 'string' ? value.host.trim().replace(/^\[(.*)\]$/, '$1') : value.host;
  const port =
    typeof value.port === 'string' && /^\s*\d+\s*$/.test(value.port) ? Number(value.port) : value.port;
  if (typeof host !== 'string' || !isHost(host))
    throw invalid(`${option}.host`, 'a host name or IP address', describeInvalidHost(host));
  if (typeof port !== 'number' || !isPort(port))
    throw invalid(`${option}.port`, 'a port from 1 to 65535', show(port));
  return Object.freeze({ host, port });
}

/** Describes an invalid host without quoting it, because it may contain a password. */
function describeInvalidHost(host: unknown): string {
  if (!host) return show(host);
  if (typeof host !== 'string') return kindOf(host);
  if (isUrl(host)) return 'a URL. Pass it as `url`';
  if (host.includes('=')) return connectionString;
  if (host.includes('@')) return 'a string with `@`. Set credentials in `sentinel` or `node`';
  if (/[\s,]/.test(host)) return 'a string with whitespace or a comma. Pass each address separately';
  if (/^([^:]+|\[.*\]):\d+$/.test(host)) return 'a string that ends with a port. Set the port in `port`';
  const [character] = /[\p{Cc}:/?#[\]\\]/u.exec(host) ?? [];
  return `a string with ${character === undefined ? 'more than 255 characters' : JSON.stringify(character)}`;
}

/** Parses `host` or `host:port`. */
export function parseAddressString(text: string, option: string, defaultPort: number): NodeAddress {
  try {
    return parseAddress(text, defaultPort);
  } catch (cause) {
    throw new SwitchmasterError('INVALID_OPTION', `\`${option}\`: ${(cause as Error).message}`, { cause });
  }
}

export type AddressMap = (address: NodeAddress) => NodeAddress;

const identity: AddressMap = (address) => address;
/**
 * Resolvers share connections only if their `mapAddress` is the same function, so each function is wrapped only once.
 */
const wrappedMaps = new WeakMap<AddressMap, AddressMap>();

export function parseAddressMap(map: AddressMap | undefined): AddressMap {
  if (map === undefined) return identity;
  if (typeof map !== 'function')
    throw invalid('mapAddress', 'a function that maps an address to an address', show(map));
  const checked: AddressMap = wrappedMaps.get(map) ?? ((address) => mapAndValidate(map, address));
  wrappedMaps.set(map, checked);
  return checked;
}

function mapAndValidate(map: AddressMap, address: NodeAddress): NodeAddress {
  const call = `mapAddress(${formatAddress(address)})`;
  return parseAddressOption(callMap(map, address, call), call);
}

function callMap(map: (address: NodeAddress) => unknown, { host, port }: NodeAddress, call: string): unknown {
  try {
    return map({ host, port });
  } catch (cause) {
    throw new SwitchmasterError('INVALID_OPTION', `\`${call}\` threw: ${messageOf(cause)}`, { cause });
  }
}
