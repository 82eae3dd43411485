import { createServers, formatAddress, isSwitchmasterError, type ServerOptions } from '@switchmaster/core';
import { parseSetting } from '@switchmaster/core/internal';
import type { Command } from 'commander';
import { settingsFromRedisVariables, settingsFromEnvironment, variableOf } from './connection/environment.ts';
import { fileName, settingsFromFile } from './connection/file.ts';
import { addConnectionFlags, defaultTimeoutMs, flagOf, settingsFromFlags } from './connection/flags.ts';
import { Origins, type SettingPath } from './connection/origin.ts';
import { dropOverridden, dropForeignEnv, masterNameInUrl } from './connection/precedence.ts';
import { asSentinelUrl, discoverMasterNames, isPlainUrl, pointsToSentinel } from './connection/names.ts';
import type { ConnectionOptions, UnnamedConnectionOptions } from './connection/options.ts';
import { PasswordReader } from './connection/password-reader.ts';
import { mergeSettings, type Kind, type Settings } from './connection/settings.ts';
import type { Context } from './context.ts';
import { asUsage, UsageError } from './errors.ts';
import { quote } from './quote.ts';
import { explainAuthCode } from './auth-codes.ts';

export type { ConnectionOptions } from './connection/options.ts';

/** Adds the flags that {@link readConnectionOptions} reads. */
export function addConnectionOptions(command: Command): Command {
  addConnectionFlags(command);
  return command;
}

/** Reads the options for one master. Flags go before the environment, and the environment before the file. */
export async function readConnectionOptions(command: Command, context: Context): Promise<ConnectionOptions> {
  const [first, ...others] = await readAllConnectionOptions(command, context);
  if (first && others.length === 0) return first;
  const names = [first, ...others].map((one) => quote(one?.name ?? '', 'terminal')).join(', ');
  throw new UsageError(`say which master, with --name: ${names}`);
}

/** Reads the options for the named master. Without a name, it asks the sentinels for all their masters. */
export async function readAllConnectionOptions(
  command: Command,
  context: Context,
): Promise<readonly ConnectionOptions[]> {
  const { settings, origins } = await readSettings(command, context);
  const secrets = new PasswordReader(context);
  const timeoutMs = settings.timeoutMs ?? defaultTimeoutMs;
  const unnamed = {
    sentinels: locationOf(settings),
    // One after the other: both may ask stdin for a password.
    sentinel: await serverOptions('sentinel', settings, secrets, origins),
    node: await serverOptions('node', settings, secrets, origins),
    mapAddress: addressMap(settings.mapAddress ?? {}, origins),
    connectTimeoutMs: timeoutMs,
    commandTimeoutMs: timeoutMs,
  };
  context.hasSharedPassword = settings.auth !== undefined;
  try {
    const { url } = settings;
    const isSentinel = isPlainUrl(url) && (await pointsToSentinel(unnamed, context.signal));
    const options = isSentinel ? { ...unnamed, sentinels: asSentinelUrl(url) } : unnamed;
    const name = settings.name ?? masterNameInUrl(url);
    const names =
      name === undefined && hasSentinels(options)
        ? await discoverMasterNames(options, context.signal)
        : [name];
    return names.map((one) => withName(options, one));
  } catch (cause) {
    if (isSwitchmasterError(cause) && cause.code === 'INVALID_OPTION')
      throw new UsageError(context.translate(cause.message), { cause });
    throw cause;
  }
}

function withName(options: UnnamedConnectionOptions, wantedName: string | undefined): ConnectionOptions {
  const { name, sentinels, nodes } = createServers({
    ...options,
    ...(wantedName !== undefined && { name: wantedName }),
  });
  const isUrl = typeof options.sentinels === 'string' && options.sentinels.includes('://');
  return {
    ...options,
    name,
    sentinels: isUrl ? options.sentinels : [...sentinels, ...nodes].map(formatAddress),
  };
}

function hasSentinels(options: UnnamedConnectionOptions): boolean {
  return createServers({ ...options, name: 'any' }).sentinels.length > 0;
}

interface ResolvedSettings {
  readonly settings: Settings;
  readonly origins: Origins;
}

async function readSettings(command: Command, context: Context): Promise<ResolvedSettings> {
  const { config: flagged, ...flags } = asUsage(() => settingsFromFlags(command));
  const { config, ...environment } = settingsFromEnvironment(context.env);
  const above = mergeSettings([environment, flags]);
  const file = await settingsFromFile(flagged ?? config, above);
  const variables = { settings: environment, nameOf: (path: SettingPath) => variableOf(path, context.env) };
  const note = (line: string): void => void context.stderr.write(`${line}\n`);
  const own = [
    dropOverridden(above, file, note),
    dropOverridden(flags, variables, note),
    { settings: flags, nameOf: flagOf },
  ];
  const common = { ...variables, settings: settingsFromRedisVariables(context.env) };
  const sources = [dropForeignEnv(mergeSettings(own.map(({ settings }) => settings)), common), ...own];
  const origins = new Origins(sources);
  context.translate = (message) => explainAuthCode(origins.translate(message));
  const auth = context.env['REDISCLI_AUTH'];
  return {
    settings: { ...(auth && { auth }), ...mergeSettings(sources.map(({ settings }) => settings)) },
    origins,
  };
}

function locationOf({ url, sentinels }: Settings): NonNullable<Settings['sentinels']> {
  if (url !== undefined && sentinels !== undefined)
    throw new UsageError('expected a URL or a list of sentinels, got both');
  if (url === undefined && sentinels === undefined) {
    const ways = `-h <host> -p <port>, --sentinel <host:port>, --url <url>, SWITCHMASTER_SENTINEL, ${fileName} or --config sentinel.conf`;
    throw new UsageError(`say where the sentinels are: ${ways}`);
  }
  return url ?? sentinels ?? [];
}

async function serverOptions(
  kind: Kind,
  { url, auth, [kind]: settings = {} }: Settings,
  secrets: PasswordReader,
  origins: Origins,
): Promise<ServerOptions> {
  const { username, passwordFile } = settings;
  // The password of a URL goes before `auth`.
  const password = settings.password ?? (url?.includes('@') ? undefined : auth);
  const where = (path: SettingPath): string => origins.of(path) ?? path;
  const tls = asUsage(() => parseSetting.tls(settings, (key) => where(`${kind}.${key}`)));
  return {
    username,
    password:
      passwordFile === undefined ? password : await secrets.read(passwordFile, where(`${kind}.passwordFile`)),
    tls,
  };
}

function addressMap(
  mappings: Readonly<Record<string, string>>,
  origins: Origins,
): UnnamedConnectionOptions['mapAddress'] {
  const where = (from: string): string =>
    origins.of('mapAddress', (value) => value instanceof Object && Object.hasOwn(value, from)) ??
    'mapAddress';
  return asUsage(() => parseSetting.addressMap(mappings, where));
}
