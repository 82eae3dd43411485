import { Module, type FactoryProvider } from '@nestjs/common';
import { ModulesContainer } from '@nestjs/core';
import { HealthCheckService, TerminusModule } from '@nestjs/terminus';
import { SwitchmasterHealthIndicator } from './health-indicator.ts';

/**
 * Provides Terminus and the indicator. A module that already imports `TerminusModule` can list the indicator in its
 * `providers` instead.
 *
 * @example
 * @Module({ imports: [SwitchmasterHealthModule], controllers: [HealthController] })
 * class HealthModule {}
 */
// oxlint-disable-next-line typescript/no-extraneous-class -- a Nest module is a class
export class SwitchmasterHealthModule {}

/**
 * Delegates to the `HealthCheckService` of the application's `TerminusModule.forRoot()`, if there is one.
 * Otherwise this module's own import of `TerminusModule` would hide the application's Terminus options.
 */
const healthCheckService: FactoryProvider<Pick<HealthCheckService, 'check'>> = {
  provide: HealthCheckService,
  inject: [ModulesContainer],
  useFactory: (modules: ModulesContainer) => ({
    check: (indicators) => serviceOf(modules).check(indicators),
  }),
};

/** Resolved on each check, because the other modules may not exist yet when the provider is created. */
function serviceOf(modules: ModulesContainer): HealthCheckService {
  const all = [...modules.values()];
  const ours = all.find(({ metatype }) => metatype === SwitchmasterHealthModule);
  const terminusModules = all.filter(({ metatype }) => metatype === TerminusModule);
  const plain = terminusModules.find((module) => ours?.imports.has(module));
  const configured = terminusModules.find((module) => module !== plain);
  return (configured ?? plain)?.providers.get(HealthCheckService)?.instance as HealthCheckService;
}

Module({
  imports: [TerminusModule],
  providers: [SwitchmasterHealthIndicator, healthCheckService],
  exports: [SwitchmasterHealthIndicator, HealthCheckService, TerminusModule],
})(SwitchmasterHealthModule);
