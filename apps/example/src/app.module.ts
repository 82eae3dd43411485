import { type DynamicModule, Module } from '@nestjs/common';
import type { Cluster } from '@switchmaster/testing';
import { SwitchmasterModule } from '@switchmaster/nestjs';
import { ioredis } from '@switchmaster/nestjs/ioredis';
import { FailoverMonitor } from './cluster/failover-monitor.ts';
import { FaultService } from './cluster/fault-service.ts';
import { TestCluster } from './cluster/test-cluster.ts';
import { TopologyMonitor } from './cluster/topology-monitor.ts';
import { HealthModule } from './health/health.module.ts';
import { QuotesModule } from './lanes/cache-manager.ts';
import { NestLane } from './lanes/nestjs.ts';
import { LoadGenerator } from './load/load-generator.ts';
import { Verifier } from './load/verifier.ts';
import { MetricsModule } from './metrics/metrics.module.ts';
import { EventStream } from './page/event-stream.ts';
import { PageEvents } from './page/page-events.ts';
import { PageController } from './page/page.controller.ts';
import { Snapshots } from './page/snapshots.ts';

/** The imports are those of any application. The providers break the cluster and show it. */
@Module({})
// oxlint-disable-next-line typescript/no-extraneous-class -- a Nest module is a class
export class AppModule {
  static on(cluster: Cluster): DynamicModule {
    const { name, sentinels } = cluster;
    return {
      module: AppModule,
      imports: [
        SwitchmasterModule.forRoot({ name, sentinels, client: ioredis() }),
        QuotesModule,
        HealthModule,
        MetricsModule,
      ],
      controllers: [PageController],
      providers: [
        { provide: TestCluster, useValue: new TestCluster(cluster) },
        NestLane,
        LoadGenerator,
        Verifier,
        TopologyMonitor,
        FailoverMonitor,
        FaultService,
        PageEvents,
        EventStream,
        Snapshots,
      ],
    };
  }
}
