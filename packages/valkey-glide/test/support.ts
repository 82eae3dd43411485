import { createResolver, type Resolver } from '@switchmaster/core';
import type { Cluster } from '@switchmaster/testing';
import type { GlideClient } from '@valkey/valkey-glide';
import { onTestFinished } from 'vitest';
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
