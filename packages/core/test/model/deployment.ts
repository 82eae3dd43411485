import assert from 'node:assert';
import { Chance } from './chance.ts';
import { VirtualClock } from './clock.ts';
import type { Failover } from './failover.ts';
import { Network } from './network.ts';
import { RedisNode } from './redis-node.ts';
import { masterName, Sentinel } from './sentinel.ts';
import { Story } from './story.ts';
import type { Timings } from './timings.ts';

export interface Setup {
  readonly nodes: number;
  readonly sentinels: number;
  /** `min-replicas-to-write 1` */
  readonly wantsReplicas: boolean;
  /** `replica-priority` of B, C and D. */
  readonly priorities?: readonly number[];
  /** By default nobody writes. */
  readonly writeEveryMs?: number;
}

/** A fault that waits for a step of a failover. */
export interface Ambush {
  readonly channel: string;
  readonly strike: (leader: Sentinel) => void;
}

/** A small world: nodes A, B, …, of which A starts as the master, and sentinels s1, s2, … that watch them. */
export class Deployment {
  readonly clock: VirtualClock = new VirtualClock();
  readonly chance: Chance;
  readonly network: Network;
  readonly nodes: readonly RedisNode[];
  readonly sentinels: readonly Sentinel[];
  readonly story: Story | undefined;
  readonly setup: Setup;
  readonly timings: Timings;
  readonly quorum = 2;
  onlooker: Record<'chosen' | 'promoted', (failover: Failover) => void> | undefined;
  readonly #ambushes: Ambush[] = [];
  #calm = false;

  constructor(setup: Setup, timings: Timings, seed: number, told: boolean) {
    this.setup = setup;
    this.timings = timings;
    this.chance = new Chance(seed);
    this.network = new Network(this.clock, this.chance);
    this.story = told ? new Story(this.clock) : undefined;
    const nodes = ['A', 'B', 'C', 'D'].slice(0, setup.nodes);
    const sentinels = ['s1', 's2', 's3', 's4', 's5'].slice(0, setup.sentinels);
    this.nodes = nodes.map(
      (name, i) => new RedisNode(this, name, i === 0 ? undefined : 'A', setup.priorities?.[i - 1]),
    );
    this.sentinels = sentinels.map((name) => new Sentinel(this, name));
    for (const sentinel of this.sentinels) sentinel.know(nodes, sentinels);
    if (setup.writeEveryMs)
      this.clock.every(setup.writeEveryMs, () => this.nodes.forEach((node) => node.write()));
  }

  node(name: string): RedisNode {
    return this.nodes.find((node) => node.name === name) ?? assert.fail(`no node ${name}`);
  }

  sentinel(name: string): Sentinel {
    return this.sentinels.find((sentinel) => sentinel.name === name) ?? assert.fail(`no sentinel ${name}`);
  }

  /** The end of a turn: followers that were added follow from then on. */
  turn(): Promise<void> {
    return Promise.resolve();
  }

  /** Strikes once, at the next event on this channel. */
  lie(ambush: Ambush): void {
    this.#ambushes.push(ambush);
  }

  /** A sentinel has published something. */
  heard(sentinel: Sentinel, channel: string): void {
    const index = this.#ambushes.findIndex((ambush) => ambush.channel === channel);
    const [ambush] = index < 0 ? [] : this.#ambushes.splice(index, 1);
    if (ambush === undefined) return;
    this.clock.after(this.chance.between(0, 30), () => {
      if (!this.#calm) ambush.strike(sentinel);
    });
  }

  /** No more faults: everything runs, and reaches everything. */
  calm(): void {
    this.#calm = true;
    this.#ambushes.length = 0;
    this.network.heal();
    for (const server of [...this.nodes, ...this.sentinels]) server.revive();
    this.story?.tell('-', 'the faults stop');
  }

  /** The master that all sentinels name, if it has that role and no failover is under way. */
  agreedMaster(): string | undefined {
    const [first, ...others] = this.sentinels;
    const master = first?.master;
    if (master === undefined || !this.node(master).isMaster) return undefined;
    if ([first, ...others].some((one) => one?.failover || one?.namedMaster !== master)) return undefined;
    return master;
  }

  /**
   * An operator picks one master and tells all sentinels. Sentinels cannot agree by themselves with equal epochs, or
   * with a demoted master that has no replica.
   */
  repair(): void {
    const [first] = [...this.sentinels].sort((a, b) => b.configEpoch - a.configEpoch);
    const master = first?.master ?? 'A';
    this.story?.tell('operator', `${masterName} is ${master}: REPLICAOF, SENTINEL REMOVE and MONITOR`);
    for (const node of this.nodes) node.replicate(node.name === master ? undefined : master);
    for (const sentinel of this.sentinels) sentinel.reset(master);
  }
}
