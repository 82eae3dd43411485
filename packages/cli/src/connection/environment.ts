import { settingsFromEnv, envVarNamesFor } from '@switchmaster/core/internal';
import { asUsage } from '../errors.ts';
import type { SettingPath } from './origin.ts';
import type { Settings } from './settings.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** Reads our own variables: `SWITCHMASTER_` and the name of a flag, as in `SWITCHMASTER_NODE_CA`. */
export function settingsFromEnvironment(env: Environment): Settings & { readonly config?: string } {
  const config = env['SWITCHMASTER_CONFIG']?.trim();
  return { ...read(env, /^SWITCHMASTER_/), ...(config && { config }) };
}

/** Reads the `REDIS_*` variables. They may be meant for another program, so they are ignored if they name a plain node. */
export function settingsFromRedisVariables(env: Environment): Settings {
  const settings = read(env, /^REDIS_/);
  return settings.url === undefined || /sentinel:/i.test(settings.url)
    ? settings
    : { sentinel: {}, node: {} };
}

/** The variable that a setting was given as, or would be. */
export function variableOf(path: SettingPath, env: Environment = {}): string {
  if (path === 'auth') return 'REDISCLI_AUTH';
  const names = envVarNamesFor(path);
  return names.find((name) => env[name]?.trim()) ?? names[0] ?? path;
}

function read(env: Environment, prefix: RegExp): Settings {
  const variables = Object.fromEntries(Object.entries(env).filter(([name]) => prefix.test(name)));
  const { database: _, ...settings } = asUsage(() => settingsFromEnv(variables));
  return settings;
}
