import { serverOptionNames } from './server.ts';
import type { ServerKind } from '../address.ts';

/** By the names that options have in other libraries. */
const hints: Readonly<Record<string, string>> = {
  master: 'give `name`',
  masterName: 'give `name`',
  sentinelRootNodes: 'give `sentinels`',
  sentinelUsername: 'give `sentinel.username`',
  sentinelPassword: 'give `sentinel.password`',
  sentinelTLS: 'give `sentinel.tls`',
  natMap: 'give `mapAddress`',
  nodeAddressMap: 'give `mapAddress`',
  nodeClientOptions: 'give `node`',
  sentinelClientOptions: 'give `sentinel`',
  sentinelRetryStrategy: 'give `backoff`',
  sentinelReconnectStrategy: 'give `backoff`',
  sentinelCommandTimeout: 'give `commandTimeoutMs`',
  enableTLSForSentinelMode: 'give `node.tls`',
  failoverDetector: 'leave it out',
  updateSentinels: 'leave it out',
  host: "give `sentinels`, or without Sentinel `nodes: ['host:port']`",
  port: "give `sentinels`, or without Sentinel `nodes: ['host:port']`",
};

/** Options that people give here since ioredis and node-redis take everything in one object. */
const clientOptionNames: ReadonlySet<string> = new Set([
  ...['db', 'database', 'keyPrefix', 'role', 'preferredSlaves', 'connectionName', 'readOnly', 'lazyConnect'],
  ...['retryStrategy', 'reconnectOnError', 'maxRetriesPerRequest', 'connectTimeout', 'commandTimeout'],
  ...['enableReadyCheck', 'enableOfflineQueue', 'enableAutoPipelining', 'autoResendUnfulfilledCommands'],
  ...['socket', 'commandOptions', 'RESP', 'disableOfflineQueue', 'pingInterval'],
]);

/** The cure for an option that `createResolver()` does not know. */
export function hintFor(key: string): string | undefined {
  if (clientOptionNames.has(key)) return 'give it to the client';
  return serverOptionHint(key, 'node', 'sentinel') ?? (Object.hasOwn(hints, key) ? hints[key] : undefined);
}

/** The cure for an option that belongs into `node` or `sentinel` and stands beside them. */
export function serverOptionHint(key: string, ...kinds: readonly ServerKind[]): string | undefined {
  return serverOptionNames.includes(key)
    ? `give ${kinds.map((kind) => `\`${kind}.${key}\``).join(' or ')}`
    : undefined;
}
