import type { BeforeApplicationShutdown, OnApplicationShutdown, OnModuleDestroy } from '@nestjs/common';
import type { ModuleRef, ModulesContainer } from '@nestjs/core';
import type { Factories } from './named-connection.ts';
import { Connections } from './connections.ts';

const byApplication = new WeakMap<ModulesContainer, Connections>();
/** A property of the application's modules, so that a test and the application can use different copies of this package. */
const replacedKey = Symbol.for('switchmaster.nestjs.replaced-connections');

/**
 * Returns the connections of an application. When Nest 10 loads a lazy module, it creates the providers of that module's
 * imports again, without a test's overrides. They must find the same instance, or its connections would never be closed.
 */
export function connectionsOf(moduleRef: ModuleRef, modules: ModulesContainer): Connections {
  const replaced = Reflect.get(modules, replacedKey) as Connections | undefined;
  if (replaced) return replaced;
  const existing = byApplication.get(modules);
  if (existing?.isClosed === false) return existing;
  const connections = new Connections(moduleRef, modules);
  byApplication.set(modules, connections);
  closeIfLoadedLazily(connections, modules);
  limitDestroyHooks(connections, modules);
  return connections;
}

/** Makes {@link connectionsOf} return connections that use other factories. */
export function replaceConnections(
  moduleRef: ModuleRef,
  modules: ModulesContainer,
  factories: Factories,
): Connections {
  if (!(replacedKey in modules))
    Reflect.set(modules, replacedKey, new Connections(moduleRef, modules, factories));
  return connectionsOf(moduleRef, modules);
}

/** Nest calls no hooks of lazy modules. Its own core module, which is the first, gets them in any case. */
function closeIfLoadedLazily(connections: Connections, modules: ModulesContainer): void {
  const hooks: BeforeApplicationShutdown & OnApplicationShutdown = {
    beforeApplicationShutdown: () => connections.receivesHooks || connections.beforeApplicationShutdown(),
    onApplicationShutdown: () => connections.receivesHooks || connections.onApplicationShutdown(),
  };
  const [first] = modules.values();
  first?.addProvider({ provide: Symbol('switchmaster:shutdown'), useValue: hooks });
}

/**
 * BullMQ's workers wait for Redis in `onModuleDestroy`, and may get that hook before our module does. The root module,
 * which follows Nest's core module, gets each shutdown hook first.
 */
function limitDestroyHooks(connections: Connections, modules: ModulesContainer): void {
  let haveFinished = false;
  const hooks: OnModuleDestroy & BeforeApplicationShutdown = {
    onModuleDestroy: () => connections.closeThoseWithoutMaster(() => !haveFinished),
    // The application may now serve requests for a grace period, in which the master can return.
    beforeApplicationShutdown: () => (haveFinished = true),
  };
  const [, root] = modules.values();
  root?.addProvider({ provide: Symbol('switchmaster:destroy'), useValue: hooks });
}
