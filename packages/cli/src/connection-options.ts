import {
  createServers,
  formatAddress,
  isSwitchmasterError,
  setting,
  type ServerOptions,
} from '@switchmaster/core';
import type { Command } from 'commander';
import {
  settingsFromCommonVariables,
  settingsFromEnvironment,
  variableOf,
} from './connection/environment.ts';
import { fileName, settingsFromFile } from './connection/file.ts';
import { addConnectionFlags, defaultTimeoutMs, flagOf, settingsFromFlags } from './connection/flags.ts';
import { Origins, type Path } from './connection/origin.ts';
import { below, commonBelow, nameIn } from './connection/home.ts';
import { asSentinelUrl, findNames, isPlainUrl, leadsToSentinel } from './connection/names.ts';
import type { ConnectionOptions, Reach } from './connection/reach.ts';
import { Secrets } from './connection/secret.ts';
import { mergeSettings, type Kind, type Settings } from './connection/settings.ts';
import type { Context } from './context.ts';
import { asUsage, UsageError } from './errors.ts';
import { quote } from './quote.ts';
import { explainRefusal } from './refusal.ts';

export type { ConnectionOptions } from './connection/reach.ts';

/** Adds the flags that {@link readConnectionOptions} reads. */
export function addConnectionOptions(command: Command): Command {
  addConnectionFlags(command);
  return command;
}

/** Reads the options for one master. Flags go before the environment, and the environment before the file. */
export async function readConnectionOptions(command: Command, context: Context): Promise<ConnectionOptions> {
  const [first, ...others] = await readEveryConnection(command, context);
  if (first && others.length === 0) return first;
  const names = [first, ...others].map((one) => quote(one?.name ?? '', 'terminal')).join(', ');
  throw new UsageError(`say which master, with --name: ${names}`);
}

/** Reads the options for the named master. Without a name, it asks the sentinels for all their masters. */
export async function readEveryConnection(
  command: Command,
  context: Context,
): Promise<readonly ConnectionOptions[]> {
  const { settings, origins } = await readSettings(command, context);
  const secrets = new Secrets(context);
  const timeoutMs = settings.timeoutMs ?? defaultTimeoutMs;
  const reach = {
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
    const isHidden = isPlainUrl(url) && (await leadsToSentinel(reach, context.signal));
    const place = isHidden ? { ...reach, sentinels: asSentinelUrl(url) } : reach;
    const name = settings.name ?? nameIn(url);
    const names = name === undefined && hasSentinels(place) ? await findNames(place, context.signal) : [name];
    return names.map((one) => named(place, one));
  } catch (cause) {
    if (isSwitchmasterError(cause) && cause.code === 'INVALID_OPTION')
      throw new UsageError(context.translate(cause.message), { cause });
    throw cause;
  }
}

function named(place: Reach, given: string | undefined): ConnectionOptions {
  const { name, sentinels, nodes } = createServers({ ...place, ...(given !== undefined && { name: given }) });
  const isUrl = typeof place.sentinels === 'string' && place.sentinels.includes('://');
  return {
    ...place,
    name,
    sentinels: isUrl ? place.sentinels : [...sentinels, ...nodes].map(formatAddress),
  };
}

function hasSentinels(place: Reach): boolean {
  return createServers({ ...place, name: 'any' }).sentinels.length > 0;
}

interface Read {
  readonly settings: Settings;
  readonly origins: Origins;
}

async function readSettings(command: Command, context: Context): Promise<Read> {
  const { config: flagged, ...flags } = asUsage(() => settingsFromFlags(command));
  const { config, ...environment } = settingsFromEnvironment(context.env);
  const above = mergeSettings([environment, flags]);
  const file = await settingsFromFile(flagged ?? config, above);
  const variables = { settings: environment, nameOf: (path: Path) => variableOf(path, context.env) };
  const note = (line: string): void => void context.stderr.write(`${line}\n`);
  const own = [below(above, file, note), below(flags, variables, note), { settings: flags, nameOf: flagOf }];
  const common = { ...variables, settings: settingsFromCommonVariables(context.env) };
  const sources = [commonBelow(mergeSettings(own.map(({ settings }) => settings)), common), ...own];
  const origins = new Origins(sources);
  context.translate = (message) => explainRefusal(origins.translate(message));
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
  secrets: Secrets,
  origins: Origins,
): Promise<ServerOptions> {
  const { username, passwordFile } = settings;
  // The password of a URL goes before `auth`.
  const password = settings.password ?? (url?.includes('@') ? undefined : auth);
  const where = (path: Path): string => origins.of(path) ?? path;
  const tls = asUsage(() => setting.tls(settings, (key) => where(`${kind}.${key}`)));
  return {
    username,
    password:
      passwordFile === undefined ? password : await secrets.read(passwordFile, where(`${kind}.passwordFile`)),
    tls,
  };
}

function addressMap(mappings: Readonly<Record<string, string>>, origins: Origins): Reach['mapAddress'] {
  const where = (from: string): string =>
    origins.of('mapAddress', (value) => value instanceof Object && Object.hasOwn(value, from)) ??
    'mapAddress';
  return asUsage(() => setting.addressMap(mappings, where));
}
