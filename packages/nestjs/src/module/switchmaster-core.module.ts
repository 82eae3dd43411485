import * as common from '@nestjs/common';
import { Global, Inject, Module } from '@nestjs/common';
import { ModuleRef, ModulesContainer } from '@nestjs/core';
import { connectionsOf } from '../connection/application-connections.ts';
import { SwitchmasterService } from '../switchmaster.service.ts';
import { connectionsToken } from '../tokens.ts';

/**
 * Nest 11, which introduced `IntrinsicException`, shuts modules down by increasing distance from the root. Nest 10 uses
 * the opposite order.
 */
const lastToShutDown = 'IntrinsicException' in common ? Infinity : -Infinity;

/**
 * Nest 12.8 shuts modules down by increasing `hooksPriority`, and only then by distance. It has no option for the
 * priority, and assigns it just before it sorts, so writes are ignored. For two copies of this package, its comparison
 * returns `NaN`, which `sort()` treats as equal.
 */
const highestPriority: PropertyDescriptor = { configurable: true, get: () => Infinity, set: () => {} };

/** The providers that exist once per application, however many connections it has. */
// oxlint-disable-next-line typescript/no-extraneous-class -- a Nest module is a class
export class SwitchmasterCoreModule {
  /** Makes this module shut down last, because the hooks of other modules may need their clients. */
  constructor(modules: ModulesContainer) {
    for (const module of modules.values()) {
      if (module.metatype !== SwitchmasterCoreModule) continue;
      module.distance = lastToShutDown;
      if ('hooksPriority' in module) Object.defineProperty(module, 'hooksPriority', highestPriority);
    }
  }
}

Inject(ModulesContainer)(SwitchmasterCoreModule, undefined, 0);
Global()(SwitchmasterCoreModule);
Module({
  providers: [
    {
      provide: SwitchmasterService,
      inject: [ModuleRef],
      useFactory: (moduleRef: ModuleRef) => new SwitchmasterService(moduleRef),
    },
    {
      provide: connectionsToken,
      inject: [ModuleRef, ModulesContainer],
      useFactory: connectionsOf,
    },
  ],
  exports: [connectionsToken, SwitchmasterService],
})(SwitchmasterCoreModule);
