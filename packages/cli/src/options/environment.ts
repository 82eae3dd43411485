import { settingsFromEnv, envVarNamesFor } from '@switchmaster/core/internal';
import { asUsage } from '../terminal/errors.ts';
import type { SettingPath } from './origin.ts';
import type { Settings } from './settings.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** Reads the `SWITCHMASTER_*` variables, which are named after the flags: `SWITCHMASTER_NODE_CA` for `--node-ca`. */
export function settingsFromEnvironment(env: Environment): Settings & { readonly config?: string } {
  const config = env['SWITCHMASTER_CONFIG']?.trim();
  return { ...read(env, /^SWITCHMASTER_/), ...(config && { config }) };
}

/**
 * Reads the `REDIS_*` variables. They may be meant for another program, so they are ignored if they point to a
 * standalone node.
 */
export function settingsFromRedisVariables(env: Environment): Settings {
  const settings = read(env, /^REDIS_/);
  return settings.url === undefined || /sentinel:/i.test(settings.url)
    ? settings
    : { sentinel: {}, node: {} };
}

/** The name of the environment variable that holds a setting. If none is set, returns the name to recommend. */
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
