import { StillWatch } from '../awake.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { ClusterNode } from '../cluster/member.ts';
import { startCluster } from '../cluster/start-cluster.ts';
import type { RedisClient } from '../wire/redis-client.ts';
import { Pauses } from './pauses.ts';
import { type Complaint, Player, type Stage } from './player.ts';
import type { Program } from './program.ts';
import type { Place } from './session.ts';
import type { TwinClient, TwinFault, TwinHarness, TwinSide } from './types.ts';

/** One way to play a program: the pace decides which step the fault meets. */
export interface Performance {
  readonly program: Program;
  readonly pace: number;
}

/** What came of a round of performances. */
export interface Evening {
  /** One entry for each performance. */
  readonly complaints: readonly (Complaint | undefined)[];
  /** For how long this process stood still at most, from the beginning of the fault. */
  readonly stoodStillMs: number;
}

interface Side {
  readonly cluster: Cluster;
  readonly maker: TwinSide;
  readonly place: Place;
}

/** Two deployments, of which one never fails, and the clients of both. */
export class Theatre implements AsyncDisposable {
  /** How often each error came. */
  readonly errors: Map<string, number> = new Map<string, number>();
  readonly #plain: Side;
  readonly #tried: Side;
  readonly #steady: RedisClient;
  #played = 0;
  /** Repairs the deployment before the next round. The last round needs no repair. */
  #mendLast: (() => Promise<void>) | undefined;

  private constructor(plain: Side, tried: Side, steady: RedisClient) {
    this.#plain = plain;
    this.#tried = tried;
    this.#steady = steady;
  }

  static async open(harness: TwinHarness): Promise<Theatre> {
    const [single, cluster] = await Promise.all([
      startCluster({ replicas: 0, sentinels: 1 }),
      startCluster({ replicas: 1, sentinels: 3, failoverTimeoutMs: 3000 }),
    ]);
    const plain = await sideOf(single, (deployment) => harness.plain(deployment), true);
    const tried = await sideOf(cluster, (deployment) => harness.tried(deployment), false);
    return new Theatre(plain, tried, await (await single.master()).client());
  }

  /** A client that shows the abilities of both sides. */
  get client(): TwinClient {
    return this.#plain.place.other;
  }

  /** Plays all side by side. One fault meets all of them, each at its own step. */
  async play(performances: readonly Performance[], fault: TwinFault): Promise<Evening> {
    const { cluster } = this.#tried;
    await this.#mendLast?.();
    const old = await cluster.master();
    let watch: StillWatch | undefined;
    let loss: Promise<void> | undefined;
    // The fault strikes when all programs have gone on: between two steps, or in the middle of one.
    const meeting = new Meeting(() => {
      watch = new StillWatch();
      loss = sleep(100).then(() => strike(fault, cluster, old));
    });
    const before = await old.client();
    let after: Promise<RedisClient> | undefined;
    const stage: Omit<Stage, 'fault'> = {
      plain: this.#plain.place,
      tried: this.#tried.place,
      pauses: new Pauses(),
      steady: this.#steady,
      mayLose: fault !== 'planned',
      truth: async () => {
        if (!meeting.hasBegun) return before;
        after ??= cluster.masterAfter(old).then((master) => master.client());
        return await after;
      },
      onError: (message) => this.errors.set(message, (this.errors.get(message) ?? 0) + 1),
    };
    try {
      const complaints = await Promise.all(
        performances.map(async ({ program, pace }) => {
          const arrive = meeting.expect();
          const player = new Player(program, { ...stage, fault: arrive }, String(this.#played++), pace);
          return await player.play().finally(() => void arrive());
        }),
      );
      return { complaints, stoodStillMs: watch?.stop() ?? 0 };
    } finally {
      watch?.stop();
      await loss;
      before.close();
      (await after)?.close();
      this.#mendLast = () => this.#mend(fault, old);
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#steady.close();
    for (const { place, maker, cluster } of [this.#plain, this.#tried]) {
      place.other.destroy();
      await maker.close?.();
      await cluster.stop();
    }
  }

  async #mend(fault: TwinFault, old: ClusterNode): Promise<void> {
    const { cluster } = this.#tried;
    if (fault === 'crash') await cluster.restart(old);
    if (fault === 'hang') await cluster.thaw(old);
    const master = await cluster.settled();
    await Promise.all([this.#steady.command('FLUSHALL'), master.command('FLUSHALL')]);
  }
}

async function sideOf(
  cluster: Cluster,
  make: (deployment: Parameters<TwinHarness['plain']>[0]) => TwinSide | Promise<TwinSide>,
  isSteady: boolean,
): Promise<Side> {
  const { host, port } = await cluster.master();
  const maker = await make({ name: cluster.name, sentinels: cluster.sentinels, master: { host, port } });
  const place = { connect: () => maker.connect(), other: await maker.connect(), isSteady };
  return { cluster, maker, place };
}

async function strike(fault: TwinFault, cluster: Cluster, master: ClusterNode): Promise<void> {
  if (fault === 'planned') await cluster.failover();
  if (fault === 'crash') await cluster.kill(master);
  if (fault === 'hang') await cluster.freeze(master);
}

function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/** The fault begins when everybody who is expected has arrived. */
class Meeting {
  hasBegun = false;
  readonly #begun: Promise<void>;
  readonly #missing = new Set<object>();
  #start: () => void = () => {};

  constructor(start: () => void) {
    this.#begun = new Promise<void>((resolve) => {
      this.#start = () => {
        this.hasBegun = true;
        start();
        resolve();
      };
    });
  }

  /** @returns the function to call on arrival, which resolves when the fault has begun */
  expect(): () => Promise<void> {
    const arrive = (): Promise<void> => {
      if (this.#missing.delete(arrive) && this.#missing.size === 0) this.#start();
      return this.#begun;
    };
    this.#missing.add(arrive);
    return arrive;
  }
}
