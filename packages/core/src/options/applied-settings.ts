import type { ServerKind } from '../address.ts';
import type { Location } from './addresses.ts';
import { tlsTexts } from './settings.ts';
import { urlParts } from './url-parts.ts';
import { parseDeploymentUrl } from './url.ts';
import { variableIn, type DeploymentEnvironment, type Environment } from './variables.ts';

/** How a kind of server is reached, after all precedence rules. */
export interface AppliedServer {
  readonly tls: boolean;
  readonly username: string;
  readonly hasPassword: boolean;
}

/** Combines the settings for a kind of server with those of the URL, which a password replaces. */
export function appliedServer(
  env: Environment,
  settings: DeploymentEnvironment,
  { url }: Location,
  kind: ServerKind,
): AppliedServer {
  const own = settings[kind];
  const fromUrl = (kind === 'sentinel' && url?.sentinelCredentials) || url?.credentials;
  const hasOwnPassword = (own.password ?? own.passwordFile) !== undefined;
  const isPlain = kind === 'node' && url?.kind === 'sentinel' && allowsPlainNodes(env, settings);
  return {
    tls: (url?.secure === true && !isPlain) || (own.tls ?? tlsTexts.some((key) => own[key] !== undefined)),
    username: (hasOwnPassword ? own.username : fromUrl?.username) ?? 'default',
    hasPassword: hasOwnPassword || fromUrl?.password !== undefined,
  };
}

/** Whether the nodes of a `rediss+sentinel:` URL use plain text. `REDIS_TLS=0` is often a default, so it is not enough. */
export function allowsPlainNodes(env: Environment, { node }: DeploymentEnvironment): boolean {
  return node.tls === false && variableIn(env, 'node.tls') !== 'REDIS_TLS';
}

/** Whether a URL that is not used asks for TLS, credentials or a database that are not applied. */
export function urlAsksForMore(text: string, node: AppliedServer, database: number | 'any'): boolean {
  if (/^(redis|valkey)s/i.test(urlParts(text.trim()).scheme) && !node.tls) return true;
  try {
    const url = parseDeploymentUrl(text, 'url');
    const { username = node.username, password } = url.credentials;
    const lacksLogin = username !== node.username || (password !== undefined && !node.hasPassword);
    return lacksLogin || !isDatabaseApplied(url.database ?? 0, database);
  } catch {
    // It is meant for another program.
    return false;
  }
}

/** Database 0 is the default, so naming it asks for nothing. */
export function isDatabaseApplied(wanted: number, applied: number | 'any'): boolean {
  return wanted === 0 || wanted === applied || applied === 'any';
}
