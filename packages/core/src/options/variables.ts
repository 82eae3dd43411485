import type { ServerKind } from '../address.ts';
import { invalid, kindOf } from '../validate.ts';
import { serverTexts, type ServerSettings } from './settings.ts';

/** Numbers and booleans are accepted because validated configuration, such as Nest's `ConfigService`, has them. */
export type Environment = Readonly<Record<string, string | number | boolean | null | undefined>>;

/** The settings for sentinels or for nodes that were found in environment variables. */
export type ServerEnvironment = ServerSettings;

/** The settings that were found in environment variables. */
export interface DeploymentEnvironment {
  readonly name?: string;
  /** A Sentinel URL or the URL of a standalone node. Never set together with `sentinels`. */
  readonly url?: string;
  /** Comma-separated addresses. */
  readonly sentinels?: string;
  readonly database?: number;
  /** Maps announced addresses to the addresses to connect to. */
  readonly mapAddress?: Readonly<Record<string, string>>;
  readonly timeoutMs?: number;
  readonly singleNode?: boolean;
  readonly sentinel: ServerEnvironment;
  readonly node: ServerEnvironment;
}

/** A setting that can come from an environment variable. */
export type EnvironmentKey =
  | Exclude<keyof DeploymentEnvironment, ServerKind>
  | 'sentinelPort'
  | 'host'
  | 'port'
  | `${ServerKind}.${keyof ServerEnvironment}`;

/** Variable names that other programs commonly use. They have a lower precedence than `SWITCHMASTER_*`. */
const commonVariables: Readonly<Partial<Record<EnvironmentKey, readonly string[]>>> = {
  name: ['REDIS_SENTINEL_MASTER_NAME', 'REDIS_SENTINEL_NAME', 'REDIS_SENTINEL_MASTER', 'REDIS_MASTER_NAME'],
  url: ['REDIS_URL'],
  sentinels: [
    'SWITCHMASTER_SENTINELS',
    'REDIS_SENTINELS',
    'REDIS_SENTINEL_HOSTS',
    'REDIS_SENTINEL_NODES',
    'REDIS_SENTINEL_HOST',
  ],
  sentinelPort: ['REDIS_SENTINEL_PORT'],
  host: ['REDIS_HOST'],
  port: ['REDIS_PORT'],
  database: ['REDIS_DB'],
  'sentinel.username': ['REDIS_SENTINEL_USERNAME'],
  'sentinel.password': ['REDIS_SENTINEL_PASSWORD'],
  // REDIS_TLS applies to sentinels too: a failed handshake is better than a password sent in plain text.
  'sentinel.tls': ['REDIS_SENTINEL_TLS', 'REDIS_TLS'],
  'node.username': ['REDIS_USERNAME'],
  'node.password': ['REDIS_PASSWORD'],
  'node.tls': ['REDIS_TLS'],
};

/** The environment variables for a setting, in order of precedence. */
export function envVarNamesFor(key: EnvironmentKey): readonly string[] {
  const suffix = key === 'sentinels' ? 'sentinel' : key.replace('.', '_');
  const own = `SWITCHMASTER_${suffix.replaceAll(/[A-Z]/g, '_$&').toUpperCase()}`;
  return key === 'host' || key === 'port' || key === 'sentinelPort'
    ? (commonVariables[key] ?? [])
    : [own, ...(commonVariables[key] ?? [])];
}

export function valueOf(env: Environment, name: string): string {
  const value = env[name] ?? '';
  if (['string', 'number', 'boolean'].includes(typeof value)) return String(value);
  throw invalid(name, 'a string, a number or a boolean', kindOf(value));
}

export function variableIn(env: Environment, key: EnvironmentKey): string | undefined {
  return envVarNamesFor(key).find((name) => valueOf(env, name).trim());
}

/** A Sentinel URL takes precedence over the URL of a standalone node. */
export function urlVariableIn(env: Environment): string | undefined {
  const hasSentinels = (name: string): boolean =>
    /^\s*((redis|valkey)s?[+-])?sentinel:/i.test(valueOf(env, name));
  return envVarNamesFor('url').find(hasSentinels) ?? variableIn(env, 'url');
}

/** The variable that has the address. */
export function sourceIn(env: Environment): string {
  return variableIn(env, 'sentinels') ?? urlVariableIn(env) ?? 'REDIS_HOST';
}

/** Whether a variable is one that is read. */
export function isOwnVariable(name: string): boolean {
  const serverKeys = [...serverTexts, 'tls' as const].flatMap(
    (key) => [`node.${key}`, `sentinel.${key}`] as const,
  );
  const keys = [
    ...(Object.keys(commonVariables) as EnvironmentKey[]),
    ...serverKeys,
    'mapAddress',
    'timeoutMs',
    'singleNode',
  ] as const;
  return keys.some((key) => envVarNamesFor(key).includes(name));
}

/** Whether the nodes of a `rediss+sentinel:` URL use plain text. `REDIS_TLS=0` is often a default, so it is not enough. */
export function allowsPlainNodes(env: Environment, { node }: DeploymentEnvironment): boolean {
  return node.tls === false && variableIn(env, 'node.tls') !== 'REDIS_TLS';
}
