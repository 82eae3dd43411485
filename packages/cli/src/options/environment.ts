import { parseLocation } from '@switchmaster/core/internal';
import {
  checkVariables,
  envVarNamesFor,
  settingsFromEnv,
  unknownVariablesIn,
} from '@switchmaster/core/internal/cli';
import { asUsage } from '../terminal/errors.ts';
import type { SettingPath } from './origin.ts';
import type { Settings } from './settings.ts';
import { asSentinelUrl, urlIn } from './url.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/** Reads the `SWITCHMASTER_*` variables, which are named after the flags: `SWITCHMASTER_NODE_CA` for `--node-ca`. */
export function settingsFromEnvironment(env: Environment): Settings & { readonly config?: string } {
  const config = env['SWITCHMASTER_CONFIG']?.trim();
  return { ...readVariables(env, /^SWITCHMASTER_/), ...(config && { config }) };
}

/** Refuses the variables that ask for TLS or credentials that `settings` lack, and returns the warnings about others. */
export function checkEnvironment(env: Environment, settings: Settings, address: unknown): string[] {
  const { name, node = {}, sentinel = {} } = settings;
  const url = urlIn(address);
  const location = parseLocation(url === undefined ? address : asSentinelUrl(url), 'sentinels', 'sentinel');
  return checkVariables(env, { node, sentinel, ...(url && { url }), ...(name && { name }) }, location, 'any');
}

export function ownVariables(env: Environment): Environment {
  return only(env, /^SWITCHMASTER_/);
}

/** Such as `SWITCHMASTER_TLS`. They are meant for no other program, wherever the address comes from. */
export function misspelledVariables(env: Environment): Environment {
  return Object.fromEntries(unknownVariablesIn(env).map((name) => [name, env[name]]));
}

/** The name of the environment variable that holds a setting. If none is set, returns the name to recommend. */
export function variableOf(path: SettingPath, env: Environment = {}): string {
  if (path === 'auth') return 'REDISCLI_AUTH';
  const names = envVarNamesFor(path);
  return names.find((name) => env[name]?.trim()) ?? names[0] ?? path;
}

function only(env: Environment, prefix: RegExp): Environment {
  return Object.fromEntries(Object.entries(env).filter(([name]) => prefix.test(name)));
}

export function readVariables(env: Environment, prefix: RegExp): Settings {
  const { database: _, ...settings } = asUsage(() => settingsFromEnv(only(env, prefix)));
  return settings;
}
