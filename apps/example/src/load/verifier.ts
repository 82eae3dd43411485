import { setTimeout as sleep } from 'node:timers/promises';
import { Inject, Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { TestCluster } from '../cluster/test-cluster.ts';
import { TopologyMonitor } from '../cluster/topology-monitor.ts';
import { LoadGenerator } from './load-generator.ts';

const intervalMs = 2000;
/**
 * A write is verified only once it is this old. By then it has been replicated, or the sentinels have
 * detected a crash.
 */
const minAgeMs = 3000;
const commandTimeoutMs = 5000;

/** Checks that acknowledged writes exist on the master, whenever the cluster is settled. */
@Injectable()
export class Verifier implements OnModuleInit, OnModuleDestroy {
  readonly #testCluster: TestCluster;
  readonly #topology: TopologyMonitor;
  readonly #load: LoadGenerator;
  readonly #abort = new AbortController();
  #ended: Promise<void> | undefined;

  constructor(
    @Inject(TestCluster) testCluster: TestCluster,
    @Inject(TopologyMonitor) topology: TopologyMonitor,
    @Inject(LoadGenerator) load: LoadGenerator,
  ) {
    this.#testCluster = testCluster;
    this.#topology = topology;
    this.#load = load;
  }

  onModuleInit(): void {
    this.#ended = this.#run();
  }

  async onModuleDestroy(): Promise<void> {
    this.#abort.abort();
    await this.#ended;
  }

  async #run(): Promise<void> {
    const { signal } = this.#abort;
    while (!signal.aborted) {
      // If a fault interrupts this, the remaining writes are verified in a later round.
      if (this.#topology.topology.settled) await this.#verifyAll(Date.now() - minAgeMs).catch(() => {});
      await sleep(intervalMs, undefined, { signal }).catch(() => {});
    }
  }

  async #verifyAll(upTo: number): Promise<void> {
    const master = await this.#testCluster.cluster.master(undefined, { timeoutMs: commandTimeoutMs });
    using client = await master.client({ timeoutMs: commandTimeoutMs });
    // Concurrently, because on a busy machine each round trip takes a long event-loop iteration.
    await Promise.allSettled(
      this.#load.runners.map((runner) => runner.verify(upTo, client, this.#abort.signal)),
    );
  }
}
