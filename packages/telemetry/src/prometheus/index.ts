import type { Resolver } from '@switchmaster/core';
import { register, type Registry } from 'prom-client';
import { collectGauges } from './collect.ts';
import { countEvents } from './counters.ts';

interface Registration {
  readonly callers: Set<object>;
  readonly cleanups: readonly (() => void)[];
}

const registrationsKey: unique symbol = Symbol.for('switchmaster.registrations') as never;
type SharedRegistry = Registry & { [registrationsKey]?: WeakMap<Resolver, Registration> };

/**
 * Reports a resolver's state and events as `switchmaster_*` metrics. Several resolvers can share a registry, and
 * registering the same resolver twice counts its events once.
 *
 * @param registry Default: prom-client's global registry.
 * @returns A function that stops the reporting. Closing the resolver also stops it.
 * @example
 * registerMetrics(resolver);
 */
export function registerMetrics(resolver: Resolver, registry: Registry = register): () => void {
  const registrations = ((registry as SharedRegistry)[registrationsKey] ??= new WeakMap());
  const previous = registrations.get(resolver);
  // Always attach again: `registry.clear()` may have removed the metrics since the previous call.
  previous?.cleanups.forEach((cleanup) => cleanup());
  const caller = {};
  const callers = (previous?.callers ?? new Set()).add(caller);
  const cleanups = [collectGauges(resolver, registry), countEvents(resolver, registry)];
  registrations.set(resolver, { callers, cleanups });
  return () => {
    if (!callers.delete(caller) || callers.size > 0) return;
    registrations.get(resolver)?.cleanups.forEach((cleanup) => cleanup());
    registrations.delete(resolver);
  };
}
