import { readFileSync } from 'node:fs';
import type { ConnectionOptions } from 'node:tls';
import { addressKey, defaultPorts } from '../address.ts';
import { SwitchmasterError } from '../errors.ts';
import { invalid, show } from '../validate.ts';
import { parseAddressString, type AddressMap } from './addresses.ts';
import { checkServername } from './server.ts';
import { splitAddresses } from './url.ts';

export { checkMasterName } from './master-name.ts';

/** Connection settings for sentinels or nodes. `ca`, `cert` and `key` are paths of PEM files. */
export interface ServerSettings {
  readonly username?: string;
  readonly password?: string;
  readonly passwordFile?: string;
  readonly tls?: boolean;
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly servername?: string;
}

/** The keys of {@link ServerSettings} that have string values. */
export const serverTexts = [
  'username',
  'password',
  'passwordFile',
  'ca',
  'cert',
  'key',
  'servername',
] as const;

/** The settings that turn TLS on, unless `tls` is off. */
export const tlsTexts = ['ca', 'cert', 'key', 'servername'] as const;

export function milliseconds(value: unknown, name: string): number {
  const ms = typeof value === 'string' ? Number(value) : value;
  if (typeof ms === 'number' && Number.isInteger(ms) && ms >= 1) return ms;
  throw invalid(name, 'a whole number of milliseconds greater than 0', show(String(value)));
}

/** Parses `1`/`0`, `true`/`false`, `yes`/`no` and `on`/`off`. Returns `undefined` for anything else. */
export function onOrOff(value: unknown): boolean | undefined {
  const word = String(value).trim().toLowerCase();
  if (['1', 'true', 'yes', 'on'].includes(word)) return true;
  return ['0', 'false', 'no', 'off'].includes(word) ? false : undefined;
}

/** Parses comma-separated `announced=actual` address pairs. */
export function mappings(text: string, name: string): Record<string, string> {
  const pairs = splitAddresses(text).map((pair) => pair.split('='));
  if (pairs.every(([from, to, ...rest]) => from && to && rest.length === 0))
    return Object.fromEntries(pairs) as Record<string, string>;
  throw invalid(name, 'announced=actual, such as 10.0.0.1:6379=localhost:7001', show(text));
}

/** Builds the option `mapAddress`. `nameOf` returns the setting that a pair came from, for error messages. */
export function addressMap(pairs: Record<string, string>, nameOf: (from: string) => string): AddressMap {
  const map = new Map(
    Object.entries(pairs).map(([from, to]) => [
      addressKey(parseAddressString(from, nameOf(from), defaultPorts.node)),
      parseAddressString(to, nameOf(from), defaultPorts.node),
    ]),
  );
  return (address) => map.get(addressKey(address)) ?? address;
}

/** Builds the option `tls`. Setting a file or a server name turns TLS on, unless `tls` is `false`. */
export function tls(
  server: ServerSettings,
  nameOf: (key: keyof ServerSettings) => string,
): ConnectionOptions | false {
  const options: ConnectionOptions = {};
  for (const key of ['ca', 'cert', 'key', 'servername'] as const) {
    const text = server[key];
    if (text !== undefined) options[key] = key === 'servername' ? text : file(text, nameOf(key));
  }
  if (!(server.tls ?? Object.keys(options).length > 0)) return false;
  checkServername(options.servername, nameOf('servername'));
  return options;
}

/** Reads a UTF-8 file, without its byte order mark. */
export function file(value: string, name: string): string {
  const checked = path(value, name);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(readFileSync(checked));
  } catch (cause) {
    const { code, message: reason } = cause as NodeJS.ErrnoException;
    const message =
      code === 'ERR_ENCODING_INVALID_ENCODED_DATA'
        ? `\`${name}\`: the file ${checked} is not in UTF-8. Save it as UTF-8.`
        : `\`${name}\`: cannot read the file: ${reason}`;
    throw new SwitchmasterError('INVALID_OPTION', message, { cause });
  }
}

/** Rejects PEM content, also in Base64 or without its header, because a file system error would print the key. */
export function path(text: string, name: string): string {
  if (!/-----(BEGIN|END) |LS0tLS1CRUdJTi|[\w+/]{64}\r?\n./.test(text)) return text;
  throw invalid(name, 'the path of a file', 'PEM content. Save it to a file');
}
