import type { ServerKind } from '../address.ts';
import type { Location } from './addresses.ts';
import { serverTexts } from './settings.ts';
import {
  envVarNamesFor,
  urlVariableIn,
  valueOf,
  variableIn,
  type DeploymentEnvironment,
  type Environment,
  type EnvironmentKey,
} from './variables.ts';

/**
 * Messages about the variables that are set but not applied, other than by a documented precedence. They are warnings
 * because applying or refusing these variables would change where a running application keeps its data.
 */
export function ignoredVariables(
  env: Environment,
  settings: DeploymentEnvironment,
  location: Location,
): string[] {
  const source = locationVariable(env);
  const kinds = location.kind === 'node' ? (['node'] as const) : (['sentinel', 'node'] as const);
  return [
    ...ignoredUrls(env),
    ...(location.kind === 'node' ? withoutSentinels(env, source) : []),
    ...overriddenByUrl(env, settings, location, source),
    ...kinds.flatMap((kind) => incompleteServerSettings(env, settings, kind)),
  ];
}

/** Messages about URLs that another variable takes precedence over, although they are not for the same setting. */
export function ignoredUrls(env: Environment): string[] {
  const source = locationVariable(env);
  const url = variableIn(env, 'url');
  if (url === undefined || valueOf(env, url).trim() === valueOf(env, source).trim()) return [];
  return ignored([url], `${source} is set. The URL's database, credentials and TLS are not used`);
}

function locationVariable(env: Environment): string {
  return variableIn(env, 'sentinels') ?? urlVariableIn(env) ?? 'REDIS_HOST';
}

function withoutSentinels(env: Environment, source: string): string[] {
  const keys = [...serverTexts, 'tls' as const].map((key) => `sentinel.${key}` as const);
  // `SWITCHMASTER_NAME` is applied as a label, and `REDIS_TLS` to the node.
  const applied = new Set(['SWITCHMASTER_NAME', 'REDIS_TLS']);
  const names = namesOf(env, ['name', 'sentinelPort', ...keys]).filter((name) => !applied.has(name));
  const fix = 'To use Sentinel, list the sentinels in REDIS_SENTINELS, such as s1:26379,s2:26379';
  return ignored(names, `${source} names a standalone node. ${fix}`);
}

function overriddenByUrl(
  env: Environment,
  settings: DeploymentEnvironment,
  { kind, url }: Location,
  source: string,
): string[] {
  if (url === undefined) return [];
  const differs = <T>(inUrl: T, own: T): boolean => inUrl !== undefined && inUrl !== own;
  const port = valueOf(env, 'REDIS_SENTINEL_PORT').trim().split(':').at(-1);
  const conflicts: [EnvironmentKey, boolean][] = [
    ['name', differs(url.name, settings.name)],
    ['database', differs(url.database, settings.database)],
    ['sentinelPort', kind === 'sentinel' && url.addresses.some((one) => one.port !== Number(port))],
    [`${kind}.tls`, url.secure && settings[kind].tls === false],
  ];
  const keys = conflicts.flatMap(([key, isConflict]) => (isConflict ? [key] : []));
  return ignored(namesOf(env, keys), `the URL in ${source} takes precedence`);
}

function incompleteServerSettings(
  env: Environment,
  settings: DeploymentEnvironment,
  kind: ServerKind,
): string[] {
  const { username = 'default', password, passwordFile, tls } = settings[kind];
  const lacksPassword = username !== 'default' && password === undefined && passwordFile === undefined;
  const tlsKeys = (['ca', 'cert', 'key', 'servername'] as const).map((key) => `${kind}.${key}` as const);
  return [
    ...ignored(
      namesOf(env, lacksPassword ? [`${kind}.username`] : []),
      `${envVarNamesFor(`${kind}.password`).at(-1)} is not set`,
    ),
    ...ignored(namesOf(env, tls === false ? tlsKeys : []), `${variableIn(env, `${kind}.tls`)} is off`),
  ];
}

function namesOf(env: Environment, keys: readonly EnvironmentKey[]): string[] {
  return keys.flatMap((key) => variableIn(env, key) ?? []);
}

function ignored(names: readonly string[], reason: string): string[] {
  if (names.length === 0) return [];
  return [`${names.join(', ')} ${names.length > 1 ? 'are' : 'is'} ignored, because ${reason}.`];
}
