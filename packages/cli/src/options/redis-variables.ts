// Decides which `REDIS_*` variables apply. They may be meant for another program, and for other servers.

import { envVarNamesFor, foreignVariablesIn } from '@switchmaster/core/internal/cli';
import { misspelledVariables, ownVariables, readVariables, type Environment } from './environment.ts';
import { dropConflicts, namesServersOf } from './precedence.ts';
import { mergeSettings, usesTls, type Kind, type ServerSettings, type Settings } from './settings.ts';

/** The sources that take precedence over the `REDIS_*` variables. */
type Overrides = Readonly<Record<'file' | 'own' | 'flags', Settings>>;

interface RedisVariables {
  readonly settings: Settings;
  /** The variables, of any prefix, that concern the servers in use. */
  readonly env: Environment;
}

/** They apply to the sentinels that they name. Beside an address in a `SWITCHMASTER_*` variable, they can only turn TLS on. */
export function redisVariablesFor({ file, own, flags }: Overrides, env: Environment): RedisVariables {
  const overrides = mergeSettings([file, own, flags]);
  const redis = readVariables(env, /^REDIS_/);
  if (namesSentinels(redis) && namesServersOf(redis, overrides))
    return { settings: keepTlsOf(mergeSettings([file, flags]), dropConflicts(overrides, redis)), env };
  if (namesServersOf(own, overrides)) return onlyTlsSwitches(redis, env);
  return { settings: {}, env: misspelledVariables(env) };
}

function namesSentinels({ url = '', sentinels }: Settings): boolean {
  return sentinels !== undefined || /sentinel:/i.test(url);
}

/** The credentials may be those of another user or other servers. TLS still applies, because `optionsFromEnv()` would use it for ours. */
function onlyTlsSwitches({ node, sentinel }: Settings, env: Environment): RedisVariables {
  const foreign = foreignVariablesIn(env).filter(({ topic }) => topic === 'tls' || topic === 'scheme');
  const names = [...envVarNamesFor('sentinel.tls'), ...foreign.map(({ name }) => name)];
  return {
    settings: { node: node?.tls ? { tls: true } : {}, sentinel: sentinel?.tls ? { tls: true } : {} },
    env: { ...Object.fromEntries(names.map((name) => [name, env[name]])), ...ownVariables(env) },
  };
}

/** `REDIS_TLS=0` must not turn off the TLS that `--cacert` or a certificate in the config file implies. */
function keepTlsOf(overrides: Settings, settings: Settings): Settings {
  const server = (kind: Kind): ServerSettings => {
    const { tls: _, ...others } = settings[kind] ?? {};
    return usesTls(overrides[kind]) ? others : { ...settings[kind] };
  };
  return { ...settings, node: server('node'), sentinel: server('sentinel') };
}
