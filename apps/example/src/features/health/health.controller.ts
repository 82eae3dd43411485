import { Controller, Get, Inject } from '@nestjs/common';
import { HealthCheck, type HealthCheckResult, HealthCheckService } from '@nestjs/terminus';
import { SwitchmasterHealthIndicator } from '@switchmaster/nestjs/terminus';

/** A readiness probe. Do not use it for liveness: restarting the application does not bring Redis back. */
@Controller('health')
export class HealthController {
  constructor(
    @Inject(HealthCheckService) private readonly health: HealthCheckService,
    @Inject(SwitchmasterHealthIndicator) private readonly redis: SwitchmasterHealthIndicator,
  ) {}

  @Get()
  @HealthCheck()
  check(): Promise<HealthCheckResult> {
    return this.health.check([() => this.redis.pingCheck('redis', { timeoutMs: 500 })]);
  }
}
