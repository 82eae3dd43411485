import { SwitchmasterError } from '../errors.ts';
import { count, duration, invalid, kindOf, knownKeys, oneOf } from '../validate.ts';
import type { ReplicaSelector } from '../nodes/replica-selector.ts';
import type { ConnectRole } from '../nodes/dial-context.ts';
import { credentialOrigins, type ServerOptions } from './server.ts';
import type { Deployment } from './types.ts';

/**
 * Validates the option `role`. The default is `'master'`.
 *
 * @throws SwitchmasterError `INVALID_OPTION` for any other value, so that a typo cannot send reads to the master.
 */
export function parseRole(role: unknown): 'master' | 'replica' {
  return oneOf(role, 'role', ['master', 'replica']);
}

export function parseReplicaSelector(prefer: ReplicaSelector | undefined): ReplicaSelector | undefined {
  if (prefer === undefined || typeof prefer === 'function') return prefer;
  throw invalid('prefer', 'a function, such as `leastLag`', kindOf(prefer));
}

/** The option `durable`: a write succeeds only after replicas have acknowledged it. */
export interface DurableOptions {
  /**
   * How many replicas must have a write. Give all replicas the same `replica-priority`. `'all'` means every one that is
   * up, so a replica that stops blocks the client for up to `timeoutMs`. Default: 1.
   */
  readonly replicas?: number | 'all' | undefined;
  /**
   * How long to wait for the acknowledgments, in milliseconds. Default: 10,000, which outlasts a failover. There is no
   * limit by default for ioredis with `maxRetriesPerRequest: null` and no `commandTimeout` or `socketTimeout`, and for node-redis with
   * `commandOptions.timeout: 0`.
   */
  readonly timeoutMs?: number | undefined;
}

/** The option `durable` with its defaults filled in. */
export interface ParsedDurable {
  readonly replicas: number | 'all';
  /** `Infinity` for no limit. */
  readonly timeoutMs: number;
}

export const defaultDurableTimeoutMs = 10_000;

/**
 * Validates the option `durable` and applies its defaults. A client that waits without limit for a master also does so for
 * its replicas, because a library such as a queue's worker cannot handle a write in doubt.
 *
 * @throws SwitchmasterError `INVALID_OPTION`.
 */
export function parseDurable(
  option: DurableOptions | true,
  role: ConnectRole,
  waitsWithoutLimit: boolean = false,
): ParsedDurable {
  assertMasterRole(role, 'durable');
  const durable = option === true ? {} : option;
  knownKeys(durable, '`durable`', ['replicas', 'timeoutMs']);
  return {
    replicas: durable.replicas === 'all' ? 'all' : count(durable.replicas, 'durable.replicas', 1),
    timeoutMs: duration(
      durable.timeoutMs,
      'durable.timeoutMs',
      waitsWithoutLimit ? Infinity : defaultDurableTimeoutMs,
    ),
  };
}

/** The option `readReplicas`: a client writes to the master and reads from a replica. */
export interface ReadReplicasOptions {
  /** How long a client keeps reading from the master after its own last write, in milliseconds. Default 1000. */
  readonly afterWriteMs?: number | undefined;
}

/**
 * Validates the option `readReplicas` and returns its `afterWriteMs`.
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
  const message = `\`${option}\` cannot be combined with \`role: 'replica'\`. Remove one of them.`;
  if (role === 'replica') throw new SwitchmasterError('INVALID_OPTION', message);
}

/**
 * Fills the option `node` of a deployment with a client's own connection options. Credentials, `tls` and `lookup`
 * that the deployment already has take precedence.
 *
 * @throws SwitchmasterError `INVALID_OPTION` if the client asks for TLS, and `node.tls` is `false`.
 *
 * @example
 * createResolver(withClientDefaults(deployment, { credentials: clientCredentials(() => client.options) }));
 */
export function withClientDefaults(deployment: Deployment, client: ServerOptions | undefined): Deployment {
  if (typeof deployment === 'string') return withClientDefaults({ url: deployment }, client);
  // Invalid values are passed through for `createResolver()` to report.
  if (!client || !isObject(deployment) || (deployment.node !== undefined && !isObject(deployment.node)))
    return deployment;
  const { node = {} } = deployment;
  const hasOwnCredentials = Boolean(node.username || node.password || node.credentials);
  const { username, password, credentials } = hasOwnCredentials ? node : client;
  if (client.tls && node.tls === false)
    throw new SwitchmasterError(
      'INVALID_OPTION',
      "The client's options ask for TLS, but `node.tls` is false. Remove one of them.",
    );
  // A client's `tls: false` asks for nothing, whereas `node.tls: false` would turn off the TLS of a URL.
  const transport = { tls: node.tls ?? (client.tls || undefined), lookup: node.lookup ?? client.lookup };
  const merged = { ...node, username, password, credentials, ...transport };
  const origin = credentialOrigins.get(node);
  if (origin) credentialOrigins.set(merged, origin);
  return { ...deployment, node: merged };
}

function isObject(value: unknown): boolean {
  return typeof value === 'object' && value !== null;
}
