import type { Resolver } from '@switchmaster/core';
import { register, type Registry } from 'prom-client';
import { countEvents } from './counts.ts';
import { show } from './show.ts';

/**
 * Registers a resolver's state and events as metrics that begin with `switchmaster_`. Resolvers of several masters may
 * share a registry. The reporting ends when the resolver is closed, or when the returned function is called.
 *
 * @example
 * registerMetrics(resolver); // in prom-client's own registry
 */
export function registerMetrics(resolver: Resolver, registry: Registry = register): () => void {
  const undo = [show(resolver, registry), countEvents(resolver, registry)];
  return () => undo.forEach((end) => end());
}
