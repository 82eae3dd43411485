import type { NodeAddress } from '@switchmaster/core';
import { createServers, parseDeploymentUrl } from '@switchmaster/core/internal/cli';
import type { ConnectionOptions } from '../../../options/connection.ts';
import { UsageError } from '../../../terminal/errors.ts';

/** The sentinel addresses, for clients that use their own Sentinel support. */
export function sentinelsOf(deployment: ConnectionOptions): NodeAddress[] {
  if (dependsOnUrl(deployment)) {
    throw new UsageError(
      '--url: this client cannot take TLS or sentinel credentials from a URL; pass them as separate flags',
    );
  }
  return [...createServers(deployment).sentinels];
}

/** Whether the URL says more than the addresses of sentinels and what the flags say. */
function dependsOnUrl({ sentinels, sentinel, node }: ConnectionOptions): boolean {
  if (typeof sentinels !== 'string') return false;
  const url = parseDeploymentUrl(sentinels, '--url', 'sentinel');
  return Boolean(
    url.kind === 'node' ||
    (url.secure && !(sentinel.tls && node.tls !== undefined)) ||
    (url.credentials.password && !node.password && !sentinel.password) ||
    (url.sentinelCredentials && !sentinel.password),
  );
}

/** Converts TLS options to the form that ioredis and node-redis accept. */
export function tlsOf(tls: ConnectionOptions['node']['tls']): object | undefined {
  if (tls === true) return {};
  return typeof tls === 'object' ? tls : undefined;
}

/** Removes options that are `undefined`, because they would override the client's defaults. */
export function withoutUndefined(options: Readonly<Record<string, unknown>>): Record<string, unknown> {
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
}
