import { setTimeout as sleep } from 'node:timers/promises';
import { StallMonitor } from '../stalls/stall-monitor.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { ClusterNode } from '../cluster/member.ts';
import { startCluster } from '../cluster/start-cluster.ts';
import type { RedisClient } from '../wire/redis-client.ts';
import { Scheduler } from './scheduler.ts';
import { type Mismatch, ProgramRunner, type RunContext } from './program-runner.ts';
import type { Program } from './program.ts';
import type { SideContext } from './session.ts';
import type {
  DifferentialClient,
  DifferentialFault,
  DifferentialHarness,
  DifferentialSide,
} from './types.ts';

/** One run of a program. `pace` seeds the delays between steps, and so decides which step the fault hits. */
export interface ProgramRun {
  readonly program: Program;
  readonly pace: number;
}

export interface BatchResult {
  /** One entry per run. */
  readonly mismatches: readonly (Mismatch | undefined)[];
  /** The longest event-loop stall since the fault started, in milliseconds. */
  readonly stalledMs: number;
  /** How many failovers selected a replica. The comparison assumes one. */
  readonly failovers: number;
}

interface Side {
  readonly cluster: Cluster;
  readonly clients: DifferentialSide;
  readonly context: SideContext;
}

/**
 * Longer than Sentinel's ping interval of one second. Otherwise Sentinel sometimes declares a new master down before its
 * first ping and fails over again, and the programs would be compared with a former master.
 */
const downAfterMs = 1500;

/** The two deployments of a differential test, and their clients. The reference deployment never fails. */
export class Fixture implements AsyncDisposable {
  /** The count of each accepted error. */
  readonly errors: Map<string, number> = new Map<string, number>();
  readonly #plain: Side;
  readonly #subject: Side;
  readonly #reference: RedisClient;
  #runCount = 0;
  /** Repairs the deployment. Deferred until the next batch, because the last batch needs no repair. */
  #repairLast: (() => Promise<void>) | undefined;

  private constructor(plain: Side, subject: Side, reference: RedisClient) {
    this.#plain = plain;
    this.#subject = subject;
    this.#reference = reference;
  }

  static async open(harness: DifferentialHarness): Promise<Fixture> {
    // These options need a replica while the old master is unavailable.
    const needsReplica = harness.options?.some((name) => name === 'durable' || name === 'readReplicas');
    const [single, cluster] = await Promise.all([
      startCluster({ replicas: 0, sentinels: 1 }),
      startCluster({ replicas: needsReplica ? 2 : 1, sentinels: 3, downAfterMs, failoverTimeoutMs: 3000 }),
    ]);
    const plain = await openSide(single, (deployment) => harness.plain(deployment), true);
    const subject = await openSide(cluster, (deployment) => harness.subject(deployment), false);
    return new Fixture(plain, subject, await (await single.master()).client());
  }

  /** A client from which to detect the optional methods that both sides support. */
  get client(): DifferentialClient {
    return this.#plain.context.other;
  }

  /** Runs the programs concurrently through one fault, which hits each at a different step. */
  async runBatch(runs: readonly ProgramRun[], fault: DifferentialFault): Promise<BatchResult> {
    const { cluster } = this.#subject;
    await this.#repairLast?.();
    const old = await cluster.master();
    const earlierFailovers = countFailovers(cluster);
    let monitor: StallMonitor | undefined;
    let injected: Promise<void> | undefined;
    // The delay lets all programs resume, so that the fault can hit between two steps or within one.
    const barrier = new Barrier(() => {
      monitor = new StallMonitor();
      injected = sleep(100).then(() => injectFault(fault, cluster, old));
    });
    const before = await old.client();
    let after: Promise<RedisClient> | undefined;
    const context: Omit<RunContext, 'fault'> = {
      plain: this.#plain.context,
      subject: this.#subject.context,
      scheduler: new Scheduler(),
      reference: this.#reference,
      mayLose: fault !== 'planned',
      currentMaster: async () => {
        if (!barrier.isOpen) return before;
        after ??= cluster.masterAfter(old).then((master) => master.client());
        return await after;
      },
      onError: (message) => this.errors.set(message, (this.errors.get(message) ?? 0) + 1),
    };
    try {
      const mismatches = await Promise.all(
        runs.map(async ({ program, pace }) => {
          const arrive = barrier.expect();
          const runner = new ProgramRunner(
            program,
            { ...context, fault: arrive },
            String(this.#runCount++),
            pace,
          );
          return await runner.run().finally(() => void arrive());
        }),
      );
      const failovers = countFailovers(cluster) - earlierFailovers;
      return { mismatches, stalledMs: monitor?.stop() ?? 0, failovers };
    } finally {
      monitor?.stop();
      await injected;
      before.close();
      (await after)?.close();
      this.#repairLast = () => this.#repair(fault, old);
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#reference.close();
    for (const { context, clients, cluster } of [this.#plain, this.#subject]) {
      context.other.destroy();
      await clients.close?.();
      await cluster.stop();
    }
  }

  async #repair(fault: DifferentialFault, old: ClusterNode): Promise<void> {
    const { cluster } = this.#subject;
    if (fault === 'crash') await cluster.restart(old);
    if (fault === 'hang') await cluster.thaw(old);
    const master = await cluster.settled();
    await Promise.all([this.#reference.command('FLUSHALL'), master.command('FLUSHALL')]);
  }
}

async function openSide(
  cluster: Cluster,
  make: (
    deployment: Parameters<DifferentialHarness['plain']>[0],
  ) => DifferentialSide | Promise<DifferentialSide>,
  isReference: boolean,
): Promise<Side> {
  const { host, port } = await cluster.master();
  const clients = await make({ name: cluster.name, sentinels: cluster.sentinels, master: { host, port } });
  const context = { connect: clients.connect.bind(clients), other: await clients.connect({}), isReference };
  return { cluster, clients, context };
}

async function injectFault(fault: DifferentialFault, cluster: Cluster, master: ClusterNode): Promise<void> {
  if (fault === 'planned') await cluster.failover();
  if (fault === 'crash') await cluster.kill(master);
  if (fault === 'hang') await cluster.freeze(master);
}

function countFailovers({ sentinelHandles }: Cluster): number {
  const logs = sentinelHandles.map((sentinel) => sentinel.process.logTail(Infinity));
  return logs.flatMap((log) => log.match(/\+selected-slave/g) ?? []).length;
}

/** Starts the fault once every expected program has arrived. */
class Barrier {
  isOpen = false;
  readonly #opened: Promise<void>;
  readonly #missing = new Set<object>();
  #start: () => void = () => {};

  constructor(start: () => void) {
    this.#opened = new Promise<void>((resolve) => {
      this.#start = () => {
        this.isOpen = true;
        start();
        resolve();
      };
    });
  }

  /** Registers a program. It calls the returned function on arrival, which resolves when the fault has started. */
  expect(): () => Promise<void> {
    const arrive = (): Promise<void> => {
      if (this.#missing.delete(arrive) && this.#missing.size === 0) this.#start();
      return this.#opened;
    };
    this.#missing.add(arrive);
    return arrive;
  }
}
