import type { ServerKind } from '../address.ts';
import type { Location } from './addresses.ts';
import { serverTexts, tlsTexts } from './settings.ts';
import { unsupportedConnectionVariables, unsupportedVariables } from './unsupported-variables.ts';
import { splitUrls, urlParts } from './url-parts.ts';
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
    ...kinds.flatMap((kind) => droppedUsername(env, settings, location, kind)),
    ...unsupportedNames(env, settings, location),
  ];
}

/** Messages about URLs that another variable takes precedence over, although they are not for the same setting. */
export function ignoredUrls(env: Environment): string[] {
  const source = locationVariable(env);
  const url = variableIn(env, 'url');
  if (url === undefined || valueOf(env, url).trim() === valueOf(env, source).trim()) return [];
  return ignored([url], `${source} is set. The URL's database, credentials and TLS are not used`);
}

/** Messages about the variables that are set but not applied, if no address was found. */
export function ignoredWithoutAddress(env: Environment): string[] {
  return ignored(unsupportedConnectionVariables(env), 'switchmaster does not read such variables');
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
  const tlsKeys = tlsTexts.map((key) => `${kind}.${key}` as const);
  return [
    ...ignored(
      namesOf(env, lacksPassword ? [`${kind}.username`] : []),
      `${envVarNamesFor(`${kind}.password`).at(-1)} is not set`,
    ),
    ...ignored(namesOf(env, tls === false ? tlsKeys : []), `${variableIn(env, `${kind}.tls`)} is off`),
  ];
}

/** A password variable replaces the username of the URL too, so the client would run as the `default` user unnoticed. */
function droppedUsername(
  env: Environment,
  settings: DeploymentEnvironment,
  { url }: Location,
  kind: ServerKind,
): string[] {
  const username =
    (kind === 'node' ? intendedUsername(settings) : url?.sentinelCredentials?.username) || 'default';
  const [password] = namesOf(env, [`${kind}.passwordFile`, `${kind}.password`]);
  if (username === 'default' || password === undefined || settings[kind].username !== undefined) return [];
  const fix = `Set ${envVarNamesFor(`${kind}.username`).at(-1)} too, or unset ${password}`;
  return ignored(
    [`The ${kind} username in ${locationVariable(env)}`],
    `${password} replaces the URL's credentials. ${fix}`,
  );
}

/** `app@` normally is a password. Beside a variable with another password, it is meant as a username. */
function intendedUsername({ url, sentinels = url, node }: DeploymentEnvironment): string | undefined {
  const { login } = urlParts(splitUrls(sentinels ?? '')[0] ?? '');
  const isPassword = login === node.password || login === encodeURIComponent(node.password ?? '');
  return isPassword ? undefined : login?.split(':')[0];
}

function unsupportedNames(env: Environment, settings: DeploymentEnvironment, location: Location): string[] {
  const byAddress = `${locationVariable(env)} names ${location.kind === 'node' ? 'a standalone node' : 'sentinels'}`;
  return unsupportedVariables(env, settings, location).flatMap(({ names, instead }) =>
    ignored(names, instead ? `the variable for this setting is ${instead}` : byAddress),
  );
}

function namesOf(env: Environment, keys: readonly EnvironmentKey[]): string[] {
  return keys.flatMap((key) => variableIn(env, key) ?? []);
}

function ignored(names: readonly string[], reason: string): string[] {
  if (names.length === 0) return [];
  return [`${names.join(', ')} ${names.length > 1 ? 'are' : 'is'} ignored, because ${reason}.`];
}
