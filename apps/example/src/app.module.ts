import { type DynamicModule, Module } from '@nestjs/common';
import { ConfigModule } from '@nestjs/config';
import { formatAddress } from '@switchmaster/core';
import type { Cluster } from '@switchmaster/testing';
import { AccountService } from './account/account-service.ts';
import { FailoverMonitor } from './cluster/failover-monitor.ts';
import { FaultService } from './cluster/fault-service.ts';
import { TestCluster } from './cluster/test-cluster.ts';
import { TopologyMonitor } from './cluster/topology-monitor.ts';
import { EmailsModule } from './features/emails/emails.module.ts';
import { HealthModule } from './features/health/health.module.ts';
import { QuotesModule } from './features/quotes/quotes.module.ts';
import { RedisModule } from './features/redis/redis.module.ts';
import { SettingsModule } from './features/settings/settings.module.ts';
import { LoadGenerator } from './load/load-generator.ts';
import { Verifier } from './load/verifier.ts';
import { MetricsModule } from './metrics/metrics.module.ts';
import { EventStream } from './page/event-stream.ts';
import { PageEvents } from './page/page-events.ts';
import { PageController } from './page/page.controller.ts';
import { Snapshots } from './page/snapshots.ts';

/** The imports are what a real application needs. The providers generate load, inject faults and feed the page. */
@Module({})
export class AppModule {
  static forCluster(cluster: Cluster): DynamicModule {
    const config = {
      REDIS_MASTER_NAME: cluster.name,
      REDIS_SENTINELS: cluster.sentinels.map((sentinel) => formatAddress(sentinel)).join(','),
    };
    return {
      module: AppModule,
      imports: [
        // In your application, `ConfigModule.forRoot()` reads the environment and `.env`. This one ignores
        // both, so that it only ever connects to its own test cluster.
        ConfigModule.forRoot({ load: [() => config], ignoreEnvFile: true, skipProcessEnv: true }),
        RedisModule,
        SettingsModule,
        QuotesModule,
        EmailsModule,
        HealthModule,
        MetricsModule,
      ],
      controllers: [PageController],
      providers: [
        { provide: TestCluster, useValue: new TestCluster(cluster) },
        LoadGenerator,
        Verifier,
        TopologyMonitor,
        FailoverMonitor,
        FaultService,
        AccountService,
        PageEvents,
        EventStream,
        Snapshots,
      ],
    };
  }
}
