import { serverOptionNames } from '../server.ts';
import type { ServerKind } from '../../address.ts';

/** What to use instead of options from other Redis libraries. */
const hints: Readonly<Record<string, string>> = {
  master: 'use `name`',
  masterName: 'use `name`',
  sentinelRootNodes: 'use `sentinels`',
  sentinelUsername: 'use `sentinel.username`',
  sentinelPassword: 'use `sentinel.password`',
  sentinelTLS: 'use `sentinel.tls`',
  natMap: 'use `mapAddress`',
  nodeAddressMap: 'use `mapAddress`',
  nodeClientOptions: 'use `node`',
  sentinelClientOptions: 'use `sentinel`',
  sentinelRetryStrategy: 'use `backoff`',
  sentinelReconnectStrategy: 'use `backoff`',
  sentinelCommandTimeout: 'use `commandTimeoutMs`',
  enableTLSForSentinelMode: 'use `node.tls`',
  failoverDetector: 'remove it',
  updateSentinels: 'remove it',
  host: "use `sentinels`, or `nodes: ['host:port']` without Sentinel",
  port: "use `sentinels`, or `nodes: ['host:port']` without Sentinel",
};

/** The hint for an option that the resolver has under another name. */
export function replacementFor(key: string): string | undefined {
  return serverOptionHint(key, 'node', 'sentinel') ?? (Object.hasOwn(hints, key) ? hints[key] : undefined);
}

/** The hint for an option that was set at the top level but belongs in `node` or `sentinel`. */
export function serverOptionHint(key: string, ...kinds: readonly ServerKind[]): string | undefined {
  return serverOptionNames.includes(key)
    ? `use ${kinds.map((kind) => `\`${kind}.${key}\``).join(' or ')}`
    : undefined;
}
