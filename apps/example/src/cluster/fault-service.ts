import { ConflictException, Inject, Injectable, NotFoundException } from '@nestjs/common';
import type { FaultName, FaultInfo, FaultReport } from '../page/messages.ts';
import { PageEvents } from '../page/page-events.ts';
import { faultCatalog } from './fault-catalog.ts';
import { planFault } from './fault-plan.ts';
import { TestCluster } from './test-cluster.ts';
import { TopologyMonitor } from './topology-monitor.ts';

/** Runs faults and repairs one at a time, and reports their progress. */
@Injectable()
export class FaultService {
  readonly #testCluster: TestCluster;
  readonly #topology: TopologyMonitor;
  readonly #events: PageEvents;
  #lastId = 0;
  #inProgress: FaultInfo | undefined;

  constructor(
    @Inject(TestCluster) testCluster: TestCluster,
    @Inject(TopologyMonitor) topology: TopologyMonitor,
    @Inject(PageEvents) events: PageEvents,
  ) {
    this.#testCluster = testCluster;
    this.#topology = topology;
    this.#events = events;
  }

  /** Resolves when the fault has taken effect. */
  async run(name: string): Promise<FaultReport> {
    const info = faultCatalog.find((fault) => fault.name === name);
    if (!info)
      throw new NotFoundException(`Unknown fault '${name}'. Expected one of ${namesOf(faultCatalog)}.`);
    if (this.#inProgress) {
      throw new ConflictException(`'${this.#inProgress.title}' is still in progress. Wait for it to finish.`);
    }
    const plan = planFault(info.name, this.#topology.topology);
    if (plan.obstacle !== undefined) throw new ConflictException(plan.obstacle);
    return await this.#runAndReport(info, plan.targets);
  }

  async #runAndReport(info: FaultInfo, targets: readonly string[]): Promise<FaultReport> {
    this.#lastId += 1;
    const report = { type: 'fault', id: this.#lastId, fault: info.name, targets } as const;
    const publish = (outcome: Pick<FaultReport, 'state' | 'reason'>): FaultReport => {
      const message = { ...report, ...outcome, at: Date.now() };
      this.#events.publish(message);
      return message;
    };
    this.#inProgress = info;
    publish({ state: 'begun' });
    try {
      // Whoever receives the outcome must not see a check from before the fault had taken effect.
      await this.#apply(info.name, targets).finally(() => this.#topology.markUnsettled());
      return publish({ state: 'done' });
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      publish({ state: 'failed', reason });
      throw new ConflictException(reason, { cause: error });
    } finally {
      this.#inProgress = undefined;
    }
  }

  async #apply(fault: FaultName, targets: readonly string[]): Promise<void> {
    const { cluster } = this.#testCluster;
    const forEach = async (action: (target: string) => Promise<void>): Promise<void> => {
      for (const target of targets) await action(target);
    };
    this.#topology.markUnsettled();
    switch (fault) {
      case 'failover':
        await cluster.failover();
        return await forEach(async (old) => void (await cluster.masterAfter(old)));
      case 'kill':
        return await forEach((target) => cluster.kill(target));
      case 'freeze':
        return await forEach((target) => cluster.freeze(target));
      case 'isolate':
        return await forEach((target) => this.#testCluster.isolate(target));
      case 'stop-sentinel':
        return await forEach((target) => cluster.stopSentinel(target));
      case 'thaw':
        return await forEach((target) => cluster.thaw(target));
      case 'restart':
        return await forEach((target) => cluster.restart(target));
      case 'heal':
        return await this.#testCluster.heal();
      case 'start-sentinel':
        return await forEach((target) => cluster.startSentinel(target));
    }
  }
}

function namesOf(faults: readonly FaultInfo[]): string {
  return faults.map(({ name }) => name).join(', ');
}
