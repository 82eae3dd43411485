import { createResolver, type Resolver } from '@switchmaster/core';
import type { Cluster } from '@switchmaster/testing';
import { GlideClient } from '@valkey/valkey-glide';
import { onTestFinished, vi } from 'vitest';
import { createGlideClient, type GlideOptions } from '../src/index.ts';
import './quiet.ts';

/** Creates a resolver that is closed after the current test. */
export function resolverOf({ name, sentinels }: Pick<Cluster, 'name' | 'sentinels'>): Resolver {
  const resolver = createResolver({ name, sentinels });
  onTestFinished(() => resolver.close());
  return resolver;
}

/** Creates a client that is closed after the current test. Its timeouts suit a busy machine. */
export function connect(
  source: Parameters<typeof createGlideClient>[0],
  options: GlideOptions = {},
): GlideClient {
  const client = createGlideClient(source, { requestTimeout: 10_000, masterTimeoutMs: 60_000, ...options });
  onTestFinished(() => client.close());
  return client;
}

/** Returns a function that describes the private listener of the client that connected last. */
export function watchListener(): () => { host: string; port: number; secret: string } {
  const createClient = vi.spyOn(GlideClient, 'createClient');
  onTestFinished(() => createClient.mockRestore());
  return () => {
    const config = createClient.mock.lastCall?.[0];
    const { host = '', port = 0 } = config?.addresses[0] ?? {};
    const { password: secret = '' } = { ...config?.credentials } as { password?: string };
    return { host, port, secret };
  };
}
