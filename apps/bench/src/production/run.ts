import type { Cluster, ClusterNode } from '@switchmaster/testing';
import { withTimeout } from '../util/timeout.ts';
import { ApplicationProcess, type ProcessSpec } from './application-process.ts';
import { populate, settle, startProduction } from './deployment.ts';
import { startGuard } from './faults.ts';
import type { Round } from './plan.ts';
import { type RoundOptions, type RoundResult, runRound } from './round.ts';

export interface ProductionRun extends RoundOptions {
  readonly processes: readonly ProcessSpec[];
  /** The size of the dataset. */
  readonly keys: number;
  /** The CLI that runs switchovers and guards. */
  readonly cli: string;
  /** The server's executable. Default: the one that tests use. */
  readonly server?: string | undefined;
  readonly onResult: (result: RoundResult) => void;
  /** A round could not be completed. It is repeated on a new deployment. */
  readonly onError: (message: string) => void;
}

const maxAttempts = 3;
/** Ends a round in which a client never connects, or never replies. */
const roundTimeoutMs = 180_000;

/** Runs rounds on one production deployment. Several calls can share an iterator. */
export async function runRounds(rounds: Iterable<Round>, run: ProductionRun): Promise<void> {
  await using runner = new Runner(run);
  for (const round of rounds) {
    for (let attempt = 1; attempt <= maxAttempts; attempt++) {
      try {
        run.onResult(await runner.run(round));
        break;
      } catch (error) {
        run.onError(
          `${round.kind} ${round.number}: ${error instanceof Error ? error.message : String(error)}`,
        );
        await runner[Symbol.asyncDispose]();
      }
    }
  }
}

/** Owns the servers and the processes. Before each round, it starts those that are missing. */
class Runner implements AsyncDisposable {
  readonly #run: ProductionRun;
  readonly #children = new Map<ProcessSpec, ApplicationProcess>();
  readonly #guards: AsyncDisposable[] = [];
  #cluster: Cluster | undefined;

  constructor(run: ProductionRun) {
    this.#run = run;
  }

  async run(round: Round): Promise<RoundResult> {
    if (!this.#cluster) {
      this.#cluster = await startProduction(this.#run.server);
      await populate(this.#cluster, this.#run.keys);
    }
    return await withTimeout(this.#runOn(this.#cluster, round), roundTimeoutMs, 'the round to end');
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#stopProcesses([...this.#children.values()]);
    await this.#cluster?.stop();
    this.#cluster = undefined;
  }

  async #runOn(cluster: Cluster, round: Round): Promise<RoundResult> {
    const master = await settle(cluster);
    const leader = (cluster.nodes.indexOf(master) + round.leaderDistance) % cluster.nodes.length;
    const target = { cluster, master, leader, cli: this.#run.cli };
    const takesPart = { running: true, starting: round.hasStartingProcesses, plain: round.hasPlainClients };
    const specs = this.#run.processes.filter(({ role }) => takesPart[role]);
    const children = await Promise.all(specs.map((spec) => this.#childFor(spec, cluster, master)));
    if (round.kind === 'guarded-crash')
      await Promise.all(cluster.sentinels.map(async () => this.#guards.push(await startGuard(target))));
    const result = await runRound(round, target, children, this.#run);
    // A client that has not recovered must not count against the next round.
    const isBroken = (i: number): boolean =>
      result.processes[i]?.clients.some(({ writePauseMs }) => writePauseMs === null) ?? false;
    await this.#stopProcesses(children.filter(({ spec }, i) => spec.role === 'starting' || isBroken(i)));
    return result;
  }

  async #childFor(spec: ProcessSpec, cluster: Cluster, master: ClusterNode): Promise<ApplicationProcess> {
    const running = this.#children.get(spec);
    if (running) return running;
    const child = new ApplicationProcess(spec, cluster);
    this.#children.set(spec, child);
    await (spec.role === 'starting' ? child.call('preload') : child.connect(master));
    return child;
  }

  /** Stops these children, and all guards. */
  async #stopProcesses(children: readonly ApplicationProcess[]): Promise<void> {
    for (const { spec } of children) this.#children.delete(spec);
    await Promise.all(
      [...children, ...this.#guards.splice(0)].map(async (one) => await one[Symbol.asyncDispose]()),
    );
  }
}
