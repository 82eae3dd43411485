import { createServers, formatAddress, isSwitchmasterError, type ServerOptions } from '@switchmaster/core';
import { ignoredUrls, parseSetting } from '@switchmaster/core/internal';
import type { Command } from 'commander';
import { settingsFromRedisVariables, settingsFromEnvironment, variableOf } from './environment.ts';
import { fileName, settingsFromFile } from './file.ts';
import { addConnectionFlags, defaultTimeoutMs, flagOf, settingsFromFlags } from './flags.ts';
import { Origins, type SettingPath } from './origin.ts';
import { dropOverridden, dropForeignEnv } from './precedence.ts';
import { discoverMasterNames, pointsToSentinel } from './names.ts';
import type { ConnectionOptions, UnnamedConnectionOptions } from '../servers/connection-options.ts';
import { PasswordReader } from './password-reader.ts';
import { mergeSettings, type Kind, type Settings } from './settings.ts';
import { recordTlsFiles } from './tls-files.ts';
import {
  asSentinelUrl,
  asSingleUrl,
  hasLogin,
  isPlainUrl,
  masterNameInUrl,
  sentinelUrlIn,
  singlePlainUrl,
  urlIn,
  usernameIn,
} from './url.ts';
import type { Context } from '../terminal/context.ts';
import type { TimedOutServers } from '../servers/deployment.ts';
import { asUsage, UsageError } from '../terminal/errors.ts';
import { quote } from '../terminal/quote.ts';
import { explainAuthCode } from '../terminal/auth-codes.ts';

export type { ConnectionOptions } from '../servers/connection-options.ts';

/** Adds the flags that {@link readConnectionOptions} reads. */
export function addConnectionOptions(command: Command): Command {
  addConnectionFlags(command);
  return command;
}

/** Reads the options for one master. Flags override the environment, which overrides the config file. */
export async function readConnectionOptions(command: Command, context: Context): Promise<ConnectionOptions> {
  const [first, ...others] = await readAllConnectionOptions(command, context);
  if (first && others.length === 0) return first;
  if (!first)
    throw new UsageError('the sentinels monitor no master. Check "sentinel monitor" in sentinel.conf');
  const names = [first, ...others].map((one) => quote(one?.name ?? '', 'terminal')).join(', ');
  throw new UsageError(`the sentinels monitor several masters. Pass --name with one of: ${names}`);
}

/** Reads the options for the named master or, without a name, for every master that the sentinels monitor. */
export async function readAllConnectionOptions(
  command: Command,
  context: Context,
  timedOut: TimedOutServers = new Map(),
): Promise<readonly ConnectionOptions[]> {
  const passwords = new PasswordReader(context);
  const all: ConnectionOptions[] = [];
  for (const resolved of await readSettings(command, context))
    all.push(...(await optionsFrom(resolved, passwords, context, timedOut)));
  return all;
}

async function optionsFrom(
  { settings, origins }: ResolvedSettings,
  passwords: PasswordReader,
  context: Context,
  timedOut: TimedOutServers,
): Promise<ConnectionOptions[]> {
  const timeoutMs = settings.timeoutMs ?? defaultTimeoutMs;
  const unnamed = {
    sentinels: locationOf(settings),
    // Sequential, because both may read a password from stdin.
    sentinel: await serverOptions('sentinel', settings, passwords, origins),
    node: await serverOptions('node', settings, passwords, origins),
    mapAddress: addressMap(settings.mapAddress ?? {}, origins),
    connectTimeoutMs: timeoutMs,
    commandTimeoutMs: timeoutMs,
  };
  context.hasSharedPassword = settings.auth !== undefined;
  try {
    const given = settings.url ?? singlePlainUrl(settings.sentinels);
    const url = given === undefined ? undefined : await effectiveUrl(given, unnamed, context);
    const options = { ...unnamed, sentinels: url ?? unnamed.sentinels };
    const name = settings.name ?? masterNameInUrl(url ?? sentinelUrlIn(settings.sentinels));
    const names =
      name === undefined && hasSentinels(options)
        ? await discoverMasterNames(options, context.signal, timedOut)
        : [name];
    return names.map((one) => withName(options, one));
  } catch (cause) {
    if (isSwitchmasterError(cause) && cause.code === 'INVALID_OPTION')
      throw new UsageError(context.translate(cause.message), { cause });
    throw cause;
  }
}

/** A `redis://` URL may name a sentinel, as it does for redis-cli. */
async function effectiveUrl(
  text: string,
  options: UnnamedConnectionOptions,
  { signal }: Context,
): Promise<string> {
  const url = asSingleUrl(text);
  const isSentinel = isPlainUrl(url) && (await pointsToSentinel({ ...options, sentinels: url }, signal));
  return isSentinel ? asSentinelUrl(url) : url;
}

function withName(options: UnnamedConnectionOptions, wantedName: string | undefined): ConnectionOptions {
  const { name, sentinels, nodes } = createServers({
    ...options,
    ...(wantedName !== undefined && { name: wantedName }),
  });
  return {
    ...options,
    name,
    sentinels: urlIn(options.sentinels) ?? [...sentinels, ...nodes].map(formatAddress),
  };
}

function hasSentinels(options: UnnamedConnectionOptions): boolean {
  return createServers({ ...options, name: 'any' }).sentinels.length > 0;
}

interface ResolvedSettings {
  readonly settings: Settings;
  readonly origins: Origins;
}

async function readSettings(command: Command, context: Context): Promise<ResolvedSettings[]> {
  const { config: configFlag, ...flags } = asUsage(() => settingsFromFlags(command));
  const { config, ...environment } = settingsFromEnvironment(context.env);
  const overrides = mergeSettings([environment, flags]);
  const masters = await settingsFromFile(configFlag ?? config, overrides);
  const variables = { settings: environment, nameOf: (path: SettingPath) => variableOf(path, context.env) };
  const notes = new Set<string>();
  const note = (line: string): void => void notes.add(line);
  const resolved = masters.map((file) => {
    const explicit = [
      dropOverridden(overrides, file, note),
      dropOverridden(flags, variables, note),
      { settings: flags, nameOf: (path: SettingPath) => flagOf(path, command) },
    ];
    const redisVariables = { ...variables, settings: settingsFromRedisVariables(context.env) };
    const sources = [
      dropForeignEnv(mergeSettings(explicit.map(({ settings }) => settings)), redisVariables),
      ...explicit,
    ];
    const origins = new Origins(sources);
    if (origins.of('sentinels') === variableOf('sentinels', context.env))
      ignoredUrls(context.env).forEach(note);
    const auth = context.env['REDISCLI_AUTH'];
    const merged = { ...(auth && { auth }), ...mergeSettings(sources.map(({ settings }) => settings)) };
    droppedUsername(merged, origins).forEach(note);
    return { settings: merged, origins };
  });
  const ofAllMasters = Origins.merge(resolved.map(({ origins }) => origins));
  context.translate = (message) => explainAuthCode(ofAllMasters.translate(message));
  const ownPort = masters.find(({ settings }) => settings.ownPort)?.settings.ownPort;
  // That address is not dialed, because the file may be a copy from another host.
  if (ownPort && (overrides.url ?? overrides.sentinels) === undefined)
    context.unreachableHint = `If the config file's own sentinel runs on this host, add -h 127.0.0.1 -p ${ownPort}.`;
  for (const line of notes) context.stderr.write(`${line}\n`);
  return resolved;
}

/** A separate password replaces the username of the URL too. */
function droppedUsername({ url, sentinels, node }: Settings, origins: Origins): string[] {
  const password = origins.of(node?.passwordFile ? 'node.passwordFile' : 'node.password');
  const username = usernameIn(urlIn(url ?? sentinels)) ?? 'default';
  if (password === undefined || username === 'default' || node?.username !== undefined) return [];
  return [`${password} replaces the URL's credentials, so its username is ignored. Pass --node-username too`];
}

function locationOf({ url, sentinels }: Settings): NonNullable<Settings['sentinels']> {
  if (url !== undefined && sentinels !== undefined)
    throw new UsageError('expected a URL or a list of sentinels, got both');
  if (url === undefined && sentinels === undefined) {
    const choices = `-h <host> -p <port>, --sentinel <host:port>, --url <url>, SWITCHMASTER_SENTINEL, ${fileName} or --config sentinel.conf`;
    throw new UsageError(`no sentinel is configured. Use ${choices}`);
  }
  return url ?? sentinels ?? [];
}

async function serverOptions(
  kind: Kind,
  { url, sentinels, auth, keyPassphrase, [kind]: settings = {} }: Settings,
  passwords: PasswordReader,
  origins: Origins,
): Promise<ServerOptions> {
  const { username, passwordFile } = settings;
  // A password in the URL overrides `auth`.
  const password = settings.password ?? (hasLogin(url) ? undefined : auth);
  const originOf = (path: SettingPath): string => origins.of(path) ?? path;
  const tls = asUsage(() => parseSetting.tls(settings, (key) => originOf(`${kind}.${key}`)));
  if (tls && keyPassphrase !== undefined) tls.passphrase = keyPassphrase;
  if (tls) recordTlsFiles(tls, settings);
  return {
    username,
    password:
      passwordFile === undefined
        ? password
        : await passwords.read(passwordFile, originOf(`${kind}.passwordFile`)),
    // `false` would turn off the warning about nodes without TLS behind a `rediss+sentinel:` URL.
    tls: tls || (urlIn(url ?? sentinels) === undefined ? false : settings.tls),
  };
}

function addressMap(
  mappings: Readonly<Record<string, string>>,
  origins: Origins,
): UnnamedConnectionOptions['mapAddress'] {
  const originOf = (from: string): string =>
    origins.of('mapAddress', (value) => value instanceof Object && Object.hasOwn(value, from)) ??
    'mapAddress';
  return asUsage(() => parseSetting.addressMap(mappings, originOf));
}
