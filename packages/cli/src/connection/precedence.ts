import { addressKey, createServers } from '@switchmaster/core';
import type { Source } from './origin.ts';
import type { ServerSettings, Settings } from './settings.ts';

/** Removes the settings of a source that conflict with `above`, which goes first. `note` reports dropped passwords. */
export function dropOverridden(
  overrides: Settings,
  { settings, nameOf }: Source,
  note: (line: string) => void,
): Source {
  const home = withoutForeignCredentials(settings, overrides);
  if (home !== settings) {
    const where = nameOf(settings.url === undefined ? 'sentinels' : 'url');
    note(`${where} names other sentinels: the credentials and mappings beside it are not used`);
  }
  return { settings: dropConflicts(overrides, home), nameOf };
}

/** The name in a URL competes with `name`, and its user and password compete with those of `node`. */
function dropConflicts(overrides: Settings, own: Settings): Settings {
  const { name, url, ...rest } = own;
  const isNamed = masterNameInUrl(overrides.url) !== undefined;
  const isRenamed = overrides.name !== undefined && masterNameInUrl(url) !== undefined;
  const hasLogin = splitUrl(overrides.url)[1] !== '';
  return {
    ...rest,
    ...(name !== undefined && !isNamed && { name }),
    ...(url !== undefined && { url: isRenamed ? splitUrl(url).join('') : url }),
    ...(hasLogin && { node: withoutCredentials(own.node) }),
  };
}

/** Drops the credentials and mappings of a source if `above` names another deployment. */
function withoutForeignCredentials(own: Settings, overrides: Settings): Settings {
  const named = addressKeysOf(overrides);
  const home = addressKeysOf(own);
  const { sentinel = {}, node = {}, mapAddress = {}, ...rest } = own;
  const hasAny = Object.keys({ ...sentinel, ...node, ...mapAddress }).length > 0;
  if (!hasAny || !named || !home || [...named].every((one) => home.has(one))) return own;
  return rest;
}

/** Drops the variables of other programs unless they name the servers in use. */
export function dropForeignEnv(overrides: Settings, { settings, nameOf }: Source): Source {
  const named = addressKeysOf(overrides);
  const home = addressKeysOf(settings);
  const isElsewhere = named && !(home && [...named].every((one) => home.has(one)));
  return { settings: isElsewhere ? {} : dropConflicts(overrides, settings), nameOf };
}

function withoutCredentials(server: ServerSettings = {}): ServerSettings {
  const { username: _, password: _password, passwordFile: _file, ...rest } = server;
  return rest;
}

/** `scheme://`, `user:password@` and the hosts of a URL, without the name after them. A password may have any letter. */
function splitUrl(url = ''): [scheme: string, login: string, hosts: string] {
  const [, scheme = '', login = '', hosts = ''] = /^([^:/]+:\/\/)(.*@)?([^/?#@]*)/s.exec(url) ?? [];
  return [scheme, login, hosts];
}

/** The master's name, or the address of a plain node. `undefined` for a URL without a name, or a wrong URL. */
export function masterNameInUrl(url: string | undefined): string | undefined {
  try {
    return url === undefined ? undefined : createServers({ url }).name;
  } catch {
    return undefined;
  }
}

/** The keys of the addresses, if any are given. Wrong addresses are reported later. */
function addressKeysOf({ url, sentinels }: Settings): ReadonlySet<string> | undefined {
  // `sentinels` may be a URL as well.
  const texts = [url ?? sentinels].flat().filter((one) => typeof one === 'string');
  const [scheme, , hosts] = splitUrl(texts.join(','));
  const given = url === undefined && scheme === '' ? sentinels : `${scheme}${hosts}`;
  if (given === undefined) return undefined;
  try {
    const { sentinels: found, nodes } = createServers({ name: 'any', sentinels: given });
    return new Set([...found, ...nodes].map(addressKey));
  } catch {
    return new Set();
  }
}
