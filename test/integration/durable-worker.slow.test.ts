// A BullMQ worker on a durable client without timeouts, on both libraries at once.

import { createResolver, isUnavailable, retryInDoubt, type Resolver } from '@switchmaster/core';
import { replicaWaitMs } from '@switchmaster/core/internal';
import { createRedis } from '@switchmaster/ioredis';
import { createClient } from '@switchmaster/node-redis';
import { allowWarning, waitingWarning } from '@switchmaster/test-support/warnings';
import { eventually, startCluster, until, type Cluster, type ClusterNode } from '@switchmaster/testing';
import { Queue, Worker, type ConnectionOptions, type Job } from 'bullmq';
import { expect, test, vi } from 'vitest';

vi.setConfig({ testTimeout: 120_000 });

type Durable = true | { readonly replicas: 'all' };

const lockDuration = 3000;
const longWait = { timeoutMs: 60_000 };
const ignore = (): void => {};

/** A queue with a scheduler. Each of its jobs adds a follow-up job through the worker's client. */
class Application implements AsyncDisposable {
  readonly acknowledged = new Set<string>();
  readonly finished = new Set<string>();
  readonly errors: Error[] = [];
  ticks = 0;
  readonly #queue: Queue;
  readonly #worker: Worker;
  readonly #disconnect: () => void;
  #adding: Promise<void> | undefined;
  #isAdding = true;

  constructor(name: string, client: object, disconnect: () => void) {
    const connection = client as ConnectionOptions;
    const defaultJobOptions = { attempts: 5 };
    const onError = (error: Error): void => void this.errors.push(error);
    const options = { connection, lockDuration, stalledInterval: 1000, drainDelay: 1, concurrency: 2 };
    this.#queue = new Queue(name, { connection, defaultJobOptions }).on('error', onError);
    this.#worker = new Worker(name, (job) => this.#process(job), options).on('error', onError);
    this.#disconnect = disconnect;
  }

  async start(): Promise<void> {
    await this.#queue.upsertJobScheduler('tick', { every: 200 }, { name: 'tick' });
    this.#adding = this.#addJobs();
  }

  /** Waits until further jobs have run, and the scheduler's too. */
  async continues(): Promise<void> {
    const [jobs, ticks] = [this.finished.size, this.ticks];
    await until(() => this.finished.size > jobs + 10, { ...longWait, what: 'further jobs' });
    await until(() => this.ticks > ticks + 2, { ...longWait, what: 'the scheduler' });
  }

  failedCount(): Promise<number> {
    return this.#queue.getFailedCount();
  }

  async stopAdding(): Promise<void> {
    this.#isAdding = false;
    await this.#adding;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isAdding = false;
    await this.#worker.close(true);
    await this.#queue.close();
    this.#disconnect();
  }

  async #addJobs(): Promise<void> {
    for (let id = 0; this.#isAdding && id < 20_000; id++) {
      await this.#add('first', `first-${id}`).catch(ignore);
      // Leaves the worker's fetches a share of the connection.
      await this.#queue.getWaitingCount().catch(ignore);
    }
  }

  async #add(name: string, jobId: string, delay = 0): Promise<void> {
    await retryInDoubt(() => this.#queue.add(name, {}, { jobId, delay }));
    this.acknowledged.add(jobId);
  }

  async #process({ name, id = '' }: Job): Promise<void> {
    // With the delay, a job that only the old master has does not run there.
    if (name === 'first') await this.#add('next', `after-${id}`, 2000);
    if (name === 'tick') this.ticks++;
    else this.finished.add(id);
  }
}

async function startApplications(resolver: Resolver, durable: Durable): Promise<Application[]> {
  const ioredis = createRedis(resolver, { durable, maxRetriesPerRequest: null }).on('error', ignore);
  const nodeRedis = createClient(resolver, { durable, repeat: true, commandOptions: { timeout: 0 } });
  await nodeRedis.on('error', ignore).connect();
  const applications = [
    new Application('ioredis', ioredis, () => ioredis.disconnect()),
    new Application('node-redis', nodeRedis, () => nodeRedis.destroy()),
  ];
  await Promise.all(applications.map((one) => one.start()));
  return applications;
}

interface Fault {
  readonly title: string;
  readonly durable?: Durable;
  /** Whether a write can fail, because its connection ends. */
  readonly replacesMaster?: boolean;
  readonly inject: (cluster: Cluster, master: ClusterNode, resolver: Resolver) => Promise<unknown>;
}

const faults: readonly Fault[] = [
  {
    title: 'a planned failover',
    replacesMaster: true,
    inject: (cluster, master) => cluster.failover().then(() => cluster.masterAfter(master)),
  },
  {
    title: 'a crash',
    replacesMaster: true,
    async inject(cluster, master) {
      // The master's last writes reach no replica.
      await cluster.isolate(master, { clients: 'both' });
      await cluster.masterAfter(master);
      await cluster.kill(master);
    },
  },
  {
    title: 'a hang',
    replacesMaster: true,
    inject: (cluster, master) => cluster.freeze(master).then(() => cluster.masterAfter(master)),
  },
  {
    title: 'a long time without replicas',
    async inject(cluster, _, resolver) {
      const replicas = await cluster.replicas();
      await Promise.all(replicas.map((one) => cluster.freeze(one)));
      await eventually(() => expect(replicaWaitMs(resolver)).toBeGreaterThan(4 * lockDuration), longWait);
      await Promise.all(replicas.map((one) => cluster.thaw(one)));
    },
  },
  {
    title: "the death of one of two replicas, with 'all'",
    durable: { replicas: 'all' },
    async inject(cluster, _, resolver) {
      await eventually(() => expect(resolver.topology.promotableReplicas).toBe(2), longWait);
      await cluster.kill((await cluster.replicas())[0] as ClusterNode);
    },
  },
];

test.each(faults)(
  'the worker loses nothing in $title',
  async ({ durable = true, replacesMaster, inject }) => {
    allowWarning(waitingWarning);
    await using cluster = await startCluster({ replicas: 2, proxied: true });
    await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
    await using stack = new AsyncDisposableStack();
    const applications = (await startApplications(resolver, durable)).map((one) => stack.use(one));
    await Promise.all(applications.map((one) => one.continues()));
    await inject(cluster, await cluster.master(), resolver);
    await Promise.all(applications.map((one) => one.continues()));
    await Promise.all(applications.map((one) => one.stopAdding()));
    for (const { acknowledged, finished } of applications)
      await eventually(() => expect([...acknowledged.difference(finished)]).toEqual([]), longWait);
    expect(await Promise.all(applications.map((one) => one.failedCount()))).toEqual([0, 0]);
    if (replacesMaster) return;
    expect(applications.flatMap(({ errors }) => errors).filter(isUnavailable)).toEqual([]);
  },
);
