import { SwitchmasterError } from '../errors.ts';
import { count, duration, invalid, kindOf, knownKeys, oneOf } from '../validate.ts';
import type { ReplicaSelector } from '../nodes/replica-selector.ts';
import type { ConnectRole } from '../nodes/dial-context.ts';
import { credentialOrigins, type ServerOptions } from './server.ts';
import type { Deployment } from './types.ts';

/**
 * Which kind of node a client wants, the master by default.
 *
 * @throws SwitchmasterError `INVALID_OPTION` for any other word: a client that only reads must not get the master.
 */
export function parseRole(role: unknown): 'master' | 'replica' {
  return oneOf(role, 'role', ['master', 'replica']);
}

export function parseReplicaSelector(prefer: ReplicaSelector | undefined): ReplicaSelector | undefined {
  if (prefer === undefined || typeof prefer === 'function') return prefer;
  throw invalid('prefer', 'a function, such as `leastLag`', kindOf(prefer));
}

/** Which writes count as done. */
export interface DurableOptions {
  /** How many replicas must have a write. Default: 1. */
  readonly replicas?: number | undefined;
  /** How long they may take, in milliseconds. Default: 500. */
  readonly timeoutMs?: number | undefined;
}

export type Durability = Required<{ readonly [Key in keyof DurableOptions]: number }>;

/** @throws SwitchmasterError `INVALID_OPTION`. */
export function parseDurable(durable: DurableOptions, role: ConnectRole): Durability {
  assertMasterRole(role, 'durable');
  knownKeys(durable, '`durable`', ['replicas', 'timeoutMs']);
  return {
    replicas: count(durable.replicas, 'durable.replicas', 1),
    timeoutMs: duration(durable.timeoutMs, 'durable.timeoutMs', 500),
  };
}

/** How a client that writes to the master reads from replicas. */
export interface ReadReplicasOptions {
  /** For how long after a write of its own a client reads from the master, in milliseconds. Default: 1000. */
  readonly afterWriteMs?: number | undefined;
}

/**
 * Checks the option `readReplicas`, and returns `afterWriteMs`.
 *
 * @throws SwitchmasterError `INVALID_OPTION`.
 */
export function parseReadReplicas(reads: ReadReplicasOptions | true, role: ConnectRole): number {
  assertMasterRole(role, 'readReplicas');
  const options = reads === true ? {} : reads;
  knownKeys(options, '`readReplicas`', ['afterWriteMs']);
  return duration(options.afterWriteMs, 'readReplicas.afterWriteMs', 1000);
}

function assertMasterRole(role: ConnectRole, option: string): void {
  const message = `\`${option}\` is for the master: leave it out beside \`role\``;
  if (role === 'replica') throw new SwitchmasterError('INVALID_OPTION', message);
}

/**
 * Fills the option `node` of a deployment with a client's own connection options. Credentials, `tls` and `lookup`
 * that the deployment already has take precedence.
 *
 * @example
 * createResolver(withClientDefaults(deployment, { credentials: clientCredentials(() => client.options) }));
 */
export function withClientDefaults(deployment: Deployment, client: ServerOptions | undefined): Deployment {
  if (typeof deployment === 'string') return { url: deployment, node: client };
  // Invalid values are passed through for `createResolver()` to report.
  if (!client || !isObject(deployment) || (deployment.node !== undefined && !isObject(deployment.node)))
    return deployment;
  const { node = {} } = deployment;
  const hasOwnCredentials = Boolean(node.username || node.password || node.credentials);
  const { username, password, credentials } = hasOwnCredentials ? node : client;
  const transport = { tls: node.tls ?? client.tls, lookup: node.lookup ?? client.lookup };
  const merged = { ...node, username, password, credentials, ...transport };
  const origin = credentialOrigins.get(node);
  if (origin) credentialOrigins.set(merged, origin);
  return { ...deployment, node: merged };
}

function isObject(value: unknown): boolean {
  return typeof value === 'object' && value !== null;
}
