import { addressKey } from '@switchmaster/core/internal';
import { createServers } from '@switchmaster/core/internal/cli';
import type { Source } from './origin.ts';
import type { ServerSettings, Settings } from './settings.ts';
import { hasLogin, masterNameInUrl, onlyHosts, withoutName } from './url.ts';

/** Removes the settings of a source that conflict with `overrides`. Calls `note` if it drops credentials. */
export function dropOverridden(
  overrides: Settings,
  { settings, nameOf }: Source,
  note: (line: string) => void,
): Source {
  const kept = withoutForeignCredentials(settings, overrides);
  if (kept !== settings) {
    const origin = nameOf(settings.url === undefined ? 'sentinels' : 'url');
    note(
      `${origin} points to other sentinels, so the credentials and address mappings next to it are ignored`,
    );
  }
  return { settings: dropConflicts(overrides, kept), nameOf };
}

/** A URL can contain the master name and the node credentials, so it conflicts with `name` and `node`. */
export function dropConflicts(overrides: Settings, settings: Settings): Settings {
  const { name, url, ...rest } = settings;
  const isNamed = masterNameInUrl(overrides.url) !== undefined;
  const isRenamed = overrides.name !== undefined && masterNameInUrl(url) !== undefined;
  const hasUrlCredentials = hasLogin(overrides.url);
  return {
    ...rest,
    ...(name !== undefined && !isNamed && { name }),
    ...(url !== undefined && { url: isRenamed ? withoutName(url) : url }),
    ...(hasUrlCredentials && { node: withoutCredentials(settings.node) }),
  };
}

/** Drops the credentials and address mappings of a source if `overrides` points to another deployment. */
function withoutForeignCredentials(settings: Settings, overrides: Settings): Settings {
  const overrideKeys = addressKeysOf(overrides);
  const settingsKeys = addressKeysOf(settings);
  if (settings.ownPort) settingsKeys?.add(addressKey({ host: '127.0.0.1', port: Number(settings.ownPort) }));
  const { sentinel = {}, node = {}, mapAddress = {}, ...rest } = settings;
  const hasAny = Object.keys({ ...sentinel, ...node, ...mapAddress }).length > 0;
  if (!hasAny || !overrideKeys || !settingsKeys || overrideKeys.isSubsetOf(settingsKeys)) return settings;
  return rest;
}

/** Whether `settings` have an address that includes all servers of `overrides`, which may have none. */
export function namesServersOf(settings: Settings, overrides: Settings): boolean {
  const settingsKeys = addressKeysOf(settings);
  return settingsKeys !== undefined && (addressKeysOf(overrides)?.isSubsetOf(settingsKeys) ?? true);
}

function withoutCredentials(server: ServerSettings = {}): ServerSettings {
  const { username: _, password: _password, passwordFile: _file, ...rest } = server;
  return rest;
}

/** The keys of the configured addresses, if any. Invalid addresses are reported later. */
function addressKeysOf({ url, sentinels }: Settings): Set<string> | undefined {
  // `sentinels` may be a URL as well.
  const strings = [url ?? sentinels].flat().filter((one) => typeof one === 'string');
  const addresses = onlyHosts(strings.join(',')) ?? (url === undefined ? sentinels : '');
  if (addresses === undefined) return undefined;
  try {
    const { sentinels: found, nodes } = createServers({ name: 'any', sentinels: addresses });
    return new Set([...found, ...nodes].map(addressKey));
  } catch {
    return new Set();
  }
}
