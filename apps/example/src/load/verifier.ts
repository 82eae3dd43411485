import { setTimeout as sleep } from 'node:timers/promises';
import { Inject, Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import type { RedisClient } from '@switchmaster/testing';
import { TestCluster } from '../cluster/test-cluster.ts';
import { TopologyMonitor } from '../cluster/topology-monitor.ts';
import type { LaneRunner } from './lane-runner.ts';
import { LoadGenerator } from './load-generator.ts';

const intervalMs = 2000;
/**
 * Writes are verified only at this age: by then they are replicated, or the sentinels have detected a crash.
 */
const minAgeMs = 3000;
const commandTimeoutMs = 5000;
const batchSize = 500;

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
      // A fault may interrupt the check. The remaining writes are verified once the cluster has settled
      // again.
      if (this.#topology.topology.settled) await this.#verifyAll(Date.now() - minAgeMs).catch(() => {});
      await sleep(intervalMs, undefined, { signal }).catch(() => {});
    }
  }

  async #verifyAll(upTo: number): Promise<void> {
    const master = await this.#testCluster.cluster.master(undefined, { timeoutMs: commandTimeoutMs });
    using client = await master.client({ timeoutMs: commandTimeoutMs });
    for (const runner of this.#load.runners) await this.#verify(runner, upTo, client);
  }

  /** Verifies a lane's writes, oldest first, and removes them from its log. */
  async #verify(runner: LaneRunner, upTo: number, master: RedisClient): Promise<void> {
    while (!this.#abort.signal.aborted) {
      const { writeLog } = runner;
      const entries = writeLog.oldest(batchSize, upTo);
      if (entries.length === 0) return;
      const keys = entries.map(({ key }) => key);
      const values = (await master.command('MGET', ...keys)) as readonly unknown[];
      // Drop the entries before deleting their keys: a repeated check would count them as lost.
      writeLog.drop(entries.length);
      await master.command('UNLINK', ...keys).catch(() => {});
      const lost = entries.filter(({ acknowledged, value }, i) => acknowledged && values[i] !== value);
      runner.recordLost(lost.map(({ at }) => at));
    }
  }
}
