import { Controller, Get, Header } from '@nestjs/common';
import { HealthCheck, HealthCheckService } from '@nestjs/terminus';
import { SkipThrottle } from '@nestjs/throttler';
import { register } from '@prometheus-io/client';
import { SwitchmasterHealthIndicator } from '@switchmaster/nestjs/terminus';

@Controller()
@SkipThrottle()
export class StatusController {
  constructor(
    private readonly health: HealthCheckService,
    private readonly redis: SwitchmasterHealthIndicator,
  ) {}

  /** Use it for readiness only. As a liveness probe, it would let a failover restart every instance. */
  @Get('ready')
  @HealthCheck()
  ready() {
    return this.health.check([() => this.redis.pingCheck('redis')]);
  }

  @Get('metrics')
  @Header('Content-Type', register.contentType)
  metrics() {
    return register.metrics();
  }
}
