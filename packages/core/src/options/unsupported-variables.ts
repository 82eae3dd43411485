import { formatAddress } from '../address.ts';
import type { Location } from './addresses.ts';
import * as foreign from './foreign-names.ts';
import { onOrOff, tlsTexts, type ServerSettings } from './settings.ts';
import { envVarNamesFor, type DeploymentEnvironment, type Environment } from './variables.ts';

/** Variables that other programs read for one setting. */
interface Variables {
  readonly names: readonly string[];
  /** The variable to use instead. The choice between Sentinel and a standalone node has none: the address decides. */
  readonly instead?: string | undefined;
}

interface Setting extends Variables {
  readonly isInEffect: (text: string) => boolean;
}

/** The variables of other programs that are set, unless their value is in effect anyway. */
export function unsupportedVariables(
  env: Environment,
  settings: DeploymentEnvironment,
  location: Location,
): Variables[] {
  const isTlsOff = settings.node.tls === false || isAnyOff(env, foreign.tlsOptOuts);
  const all = [
    ...sessionSettings(settings, location),
    ...passwordFiles(settings, location),
    ...tlsSwitches(settings, location),
    ...sentinelSettings(env, location),
    ...(isTlsOff ? [] : [tlsMode(settings, location), ...tlsFiles(env, settings, location)]),
  ];
  return all.map(({ names, isInEffect, instead }) => ({
    names: names.filter((name) => textOf(env, name) !== '' && !isInEffect(textOf(env, name))),
    instead,
  }));
}

/** The variables of other programs that are set, for the error that no address was found. */
export function unsupportedConnectionVariables(env: Environment): string[] {
  const files = Object.values(foreign.passwordFiles).flat();
  return [...numberedSentinels(env), ...foreign.sentinelLocations, ...files].filter(
    (name) => textOf(env, name) !== '',
  );
}

function sessionSettings({ node, database }: DeploymentEnvironment, location: Location): Setting[] {
  const username = node.username ?? location.url?.credentials.username ?? 'default';
  const db = location.url?.database ?? database ?? 0;
  const databases = ['REDIS_DATABASE', ...ifSentinel(location, ['REDIS_SENTINEL_DB'])];
  return [
    { names: ['REDIS_USER'], isInEffect: (text) => text === username, instead: 'REDIS_USERNAME' },
    { names: databases, isInEffect: (text) => Number(text) === db, instead: 'REDIS_DB' },
  ];
}

/** A container's entry point often reads such a file, and sets the password from it. */
function passwordFiles({ node, sentinel }: DeploymentEnvironment, location: Location): Setting[] {
  const { url } = location;
  return [
    {
      names: foreign.passwordFiles.node,
      isInEffect: () => Boolean(node.passwordFile ?? node.password ?? url?.credentials.password),
      instead: 'SWITCHMASTER_NODE_PASSWORD_FILE',
    },
    {
      names: ifSentinel(location, foreign.passwordFiles.sentinel),
      isInEffect: () =>
        Boolean(sentinel.passwordFile ?? sentinel.password ?? url?.sentinelCredentials?.password),
      instead: 'SWITCHMASTER_SENTINEL_PASSWORD_FILE',
    },
  ];
}

function tlsSwitches({ node, sentinel }: DeploymentEnvironment, location: Location): Setting[] {
  return [
    {
      names: foreign.tlsSwitches,
      isInEffect: (text) => onOrOff(text) === usesTls(node, location),
      instead: 'REDIS_TLS',
    },
    {
      names: ifSentinel(location, foreign.sentinelTlsSwitches),
      isInEffect: (text) => onOrOff(text) === usesTls(sentinel, location),
      instead: 'REDIS_SENTINEL_TLS',
    },
  ];
}

function tlsMode({ node }: DeploymentEnvironment, location: Location): Setting {
  return { names: foreign.tlsModes, isInEffect: () => usesTls(node, location), instead: 'REDIS_TLS' };
}

function tlsFiles(
  env: Environment,
  { node, sentinel }: DeploymentEnvironment,
  location: Location,
): Setting[] {
  const hasSentinelTls = location.kind === 'sentinel' && usesTls(sentinel, location);
  const trustedFile = textOf(env, 'NODE_EXTRA_CA_CERTS');
  return (['ca', 'cert', 'key'] as const).map((file) => {
    // The nodes of a `rediss+sentinel://` URL default to the sentinels' files.
    const nodeFile = node[file] ?? (location.url?.secure ? sentinel[file] : undefined);
    const isSet = nodeFile !== undefined && (!hasSentinelTls || sentinel[file] !== undefined);
    const [forNodes] = envVarNamesFor(`node.${file}`);
    const [forSentinels] = envVarNamesFor(`sentinel.${file}`);
    return {
      names: foreign.tlsFiles[file],
      isInEffect: (path) => usesTls(node, location) && (isSet || path === trustedFile),
      instead: location.kind === 'node' ? forNodes : `${forNodes}, and ${forSentinels} for the sentinels`,
    };
  });
}

function sentinelSettings(env: Environment, { kind, addresses }: Location): Setting[] {
  const usesSentinel = kind === 'sentinel';
  const isOff = isAnyOff(env, foreign.sentinelOptOuts);
  return [
    { names: foreign.sentinelSwitches, isInEffect: (text) => onOrOff(text) === usesSentinel },
    { names: ['REDIS_MODE'], isInEffect: (text) => parseMode(text) === kind },
    {
      names: isOff ? [] : [...foreign.sentinelModes, ...foreign.sentinelLocations],
      isInEffect: () => usesSentinel,
    },
    {
      names: isOff ? [] : numberedSentinels(env),
      isInEffect: (text) => usesSentinel && isListed(text, addresses),
      instead: 'REDIS_SENTINELS',
    },
  ];
}

/** For a Service named redis-sentinel-1, Kubernetes sets `REDIS_SENTINEL_1_PORT` to a value like tcp://10.0.0.1:26379. */
function numberedSentinels(env: Environment): string[] {
  const isFromKubernetes = (name: string): boolean =>
    name.endsWith('_PORT') && textOf(env, name).includes('://');
  return Object.keys(env)
    .filter((name) => foreign.numberedSentinel.test(name) && !isFromKubernetes(name))
    .sort();
}

/** Whether a host, port, address or URL belongs to one of `addresses`. */
function isListed(text: string, addresses: Location['addresses']): boolean {
  const part = text.replace(/^.*(:\/\/|@)/, '').replace(/[/?#].*/, '');
  return addresses.some((one) => [one.host, String(one.port), formatAddress(one)].includes(part));
}

/** A file that also serves a standalone node keeps its settings for Sentinel, which are not meant to apply. */
function ifSentinel({ kind }: Location, names: readonly string[]): readonly string[] {
  return kind === 'sentinel' ? names : [];
}

function usesTls(server: ServerSettings, { url }: Location): boolean {
  return url?.secure || (server.tls ?? tlsTexts.some((key) => server[key] !== undefined));
}

function parseMode(text: string): string {
  return /sentinel|cluster/.exec(text.toLowerCase())?.[0] ?? 'node';
}

function isAnyOff(env: Environment, names: readonly string[]): boolean {
  return names.some((name) => /^(0|false|no|off|none|disabled?|standalone|single)$/i.test(textOf(env, name)));
}

function textOf(env: Environment, name: string): string {
  return String(env[name] ?? '').trim();
}
