import { EventEmitter } from 'node:events';
import type { Resolver, ResolverEvents, TopologySnapshot } from '@switchmaster/core';

export interface FakeResolver {
  readonly resolver: Resolver;
  readonly emit: <Name extends keyof ResolverEvents>(
    name: Name,
    event: Partial<ResolverEvents[Name]>,
  ) => void;
  readonly update: (change: Partial<Record<keyof TopologySnapshot, unknown>>) => void;
}

/** A resolver of `mymaster` whose state and events a test controls. It has not found a master yet. */
export function createFakeResolver(): FakeResolver {
  const name = 'mymaster';
  const events = new EventEmitter();
  const resolver = {
    name,
    topology: { name, phase: 'discovering', verified: false, minority: false, sentinels: [], replicas: [] },
    on(type: string, listener: () => void) {
      events.on(type, listener);
      return () => events.off(type, listener);
    },
  };
  return {
    resolver: resolver as unknown as Resolver,
    emit: (type, event) => void events.emit(type, { name, ...event }),
    update: (change) => void events.emit('topology', Object.assign(resolver.topology, change)),
  };
}
