import { formatAddress, isSwitchmasterError, type ServerOptions } from '@switchmaster/core';
import { parseSetting } from '@switchmaster/core/internal';
import { createServers } from '@switchmaster/core/internal/cli';
import type { Command } from 'commander';
import { checkEnvironment, type Environment, settingsFromEnvironment, variableOf } from './environment.ts';
import { fileName, settingsFromFile } from './file.ts';
import { addConnectionFlags, defaultTimeoutMs, flagOf, settingsFromFlags } from './flags.ts';
import { Origins, type SettingPath, type Source } from './origin.ts';
import { sharedPassword } from './shared-password.ts';
import { dropOverridden } from './precedence.ts';
import { redisVariablesFor } from './redis-variables.ts';
import { discoverMasterNames, pointsToSentinel } from './names.ts';
import type { ConnectionOptions, UnnamedConnectionOptions } from '../servers/connection-options.ts';
import { PasswordReader } from './password-reader.ts';
import { mergeSettings, type Kind, type Settings } from './settings.ts';
import { recordTlsFiles } from './tls-files.ts';
import {
  asSentinelUrl,
  asSingleUrl,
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

/**
 * Reads the options for one master. Flags override the environment, which overrides the config file. `checkVariables` gets
 * the variables that apply to its servers.
 */
export async function readConnectionOptions(
  command: Command,
  context: Context,
  checkVariables?: (env: Environment) => void,
): Promise<ConnectionOptions> {
  const [first, ...others] = await readAllConnectionOptions(command, context, new Map(), checkVariables);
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
  checkVariables?: (env: Environment) => void,
): Promise<readonly ConnectionOptions[]> {
  const passwords = new PasswordReader(context);
  const all: ConnectionOptions[] = [];
  const note = notesOn(context);
  for (const resolved of await readSettings(command, context, note)) {
    checkVariables?.(resolved.env);
    all.push(...(await optionsFrom(resolved, passwords, context, timedOut, note)));
  }
  return all;
}

type Note = (line: string) => void;

/** Prints each line once, although the settings of each master in a config file are checked separately. */
function notesOn({ stderr }: Context): Note {
  const printed = new Set<string>();
  return (line) => {
    if (!printed.has(line)) stderr.write(`${line}\n`);
    printed.add(line);
  };
}

async function optionsFrom(
  { settings, origins, env }: ResolvedSettings,
  passwords: PasswordReader,
  context: Context,
  timedOut: TimedOutServers,
  note: Note,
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
    for (const line of checkEnvironment(env, settings, unnamed.sentinels)) note(line);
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
  /** The variables that apply to these servers. */
  readonly env: Environment;
}

async function readSettings(command: Command, context: Context, note: Note): Promise<ResolvedSettings[]> {
  const { config: configFlag, ...flags } = asUsage(() => settingsFromFlags(command));
  const { config, ...environment } = settingsFromEnvironment(context.env);
  const overrides = mergeSettings([environment, flags]);
  const masters = await settingsFromFile(configFlag ?? config, overrides);
  const variables = { settings: environment, nameOf: (path: SettingPath) => variableOf(path, context.env) };
  const resolved = masters.map((master) => {
    const file = dropOverridden(overrides, master, note);
    const own = dropOverridden(flags, variables, note);
    const redis = redisVariablesFor({ file: file.settings, own: own.settings, flags }, context.env);
    const flagSource = { settings: flags, nameOf: (path: SettingPath) => flagOf(path, command) };
    const redisSource = { ...variables, settings: redis.settings };
    const sources = withSharedPassword([redisSource, file, own, flagSource], context.env);
    const origins = new Origins(sources);
    const settings = mergeSettings(sources.map((source) => source.settings));
    assertUsernameKept(settings, origins);
    return { settings, origins, env: redis.env };
  });
  const ofAllMasters = Origins.merge(resolved.map(({ origins }) => origins));
  context.translate = (message) => explainAuthCode(ofAllMasters.translate(message));
  const ownPort = masters.find(({ settings }) => settings.ownPort)?.settings.ownPort;
  // That address is not dialed, because the file may be a copy from another host.
  if (ownPort && (overrides.url ?? overrides.sentinels) === undefined)
    context.unreachableHint = `If the config file's own sentinel runs on this host, add -h 127.0.0.1 -p ${ownPort}.`;
  return resolved;
}

function withSharedPassword(sources: readonly Source[], env: Environment): Source[] {
  const { auth = env['REDISCLI_AUTH'] || undefined, ...others } = mergeSettings(
    sources.map((one) => one.settings),
  );
  if (auth === undefined) return [...sources];
  const name = new Origins(sources).of('auth') ?? 'REDISCLI_AUTH';
  return [{ settings: { auth, ...sharedPassword({ ...others, auth }) }, nameOf: () => name }, ...sources];
}

/** A separate password replaces the username of the URL too. */
function assertUsernameKept({ url, sentinels, node }: Settings, origins: Origins): void {
  const password = origins.of(node?.passwordFile ? 'node.passwordFile' : 'node.password');
  const username = usernameIn(urlIn(url ?? sentinels)) ?? 'default';
  if (password === undefined || username === 'default' || node?.username !== undefined) return;
  throw new UsageError(`${password} would replace the URL's username too. Pass --node-username as well`);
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
  { url, sentinels, keyPassphrase, [kind]: settings = {} }: Settings,
  passwords: PasswordReader,
  origins: Origins,
): Promise<ServerOptions> {
  const { username, password, passwordFile } = settings;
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
    // `false` turns off the TLS of a `rediss+sentinel:` URL for the nodes. `REDIS_TLS=0` is not enough for that.
    tls:
      tls ||
      (urlIn(url ?? sentinels) !== undefined &&
      (settings.tls === undefined || originOf(`${kind}.tls`) === 'REDIS_TLS')
        ? undefined
        : false),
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
