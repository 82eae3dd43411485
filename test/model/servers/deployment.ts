import assert from 'node:assert';
import { Random } from '@switchmaster/test-support/random';
import { VirtualClock } from '../base/clock.ts';
import type { Failover } from './failover.ts';
import { Network, type Geography } from '../base/network.ts';
import { RedisNode, type Promotion } from './redis-node.ts';
import { masterName, Sentinel } from './sentinel.ts';
import { Trace } from '../base/trace.ts';
import type { Timings } from './timings.ts';

export interface Setup {
  readonly nodes: number;
  readonly sentinels: number;
  /** `min-replicas-to-write 1` */
  readonly wantsReplicas: boolean;
  /** s1 runs on the host of A, s2 on that of B, and so on. */
  readonly sharesHosts?: boolean;
  /** `replica-priority` of B, C and D. */
  readonly priorities?: readonly number[];
  /** The replication lag of each node, until the faults end. */
  readonly lagsMs?: readonly number[];
  /** Whether one more replica has priority 0, and an address that the sentinels cannot reach. */
  readonly hasBackup?: boolean;
  /** Whether the user may not run `WAIT`. */
  readonly deniesWait?: boolean;
  /** Whether the user may not run `SENTINEL MASTER`. */
  readonly deniesSentinelMaster?: boolean;
  /** Another application writes to every master at this interval. */
  readonly writeEveryMs?: number | undefined;
  /** How long a full synchronization takes. Default 50. */
  readonly fullSyncMs?: number;
  /** 0 if there has never been a failover. Default 1. */
  readonly configEpoch?: number;
  /** Whether the sentinels lack RESP3. */
  readonly isResp2?: boolean;
  readonly geography?: Geography;
}

/** A fault that waits for a step of a failover. */
export interface TriggeredFault {
  readonly channel: string;
  readonly inject: (leader: Sentinel) => void;
}

/** `+convert-to-slave`: a sentinel's `REPLICAOF` to a second master, which runs it `at` a later time. */
interface Conversion {
  readonly name: string;
  readonly of: string;
  /** The sentinel's name. */
  readonly by: string;
  readonly at: number;
}

/** A simulated deployment: nodes A, B, …, of which A starts as the master, and sentinels s1, s2, …. */
export class Deployment {
  readonly clock: VirtualClock = new VirtualClock();
  /** The servers whose address leads the client's new connections to the foreign deployment. */
  readonly misrouted: Set<string> = new Set<string>();
  readonly random: Random;
  readonly network: Network;
  readonly nodes: readonly RedisNode[];
  readonly backup: RedisNode | undefined;
  readonly sentinels: readonly Sentinel[];
  readonly trace: Trace | undefined;
  readonly setup: Setup;
  readonly timings: Timings;
  readonly quorum = 2;
  readonly promotions: Promotion[] = [];
  readonly failovers: Failover[] = [];
  /** When an operator or an outdated configuration file changed a server's role or master. */
  readonly reconfiguredAt: number[] = [];
  /** When an operator, or a sentinel that had missed a failover, made which node a replica. */
  readonly demotions: { readonly name: string; readonly of: string; readonly at: number }[] = [];
  readonly conversions: Conversion[] = [];
  /** When a sentinel was set up again with `SENTINEL REMOVE` and `MONITOR`. */
  readonly setUpAgainAt: number[] = [];
  /** The tags that have reached a replica. */
  readonly replicated: Set<string> = new Set<string>();
  socketCount = 0;
  /** `saved`: the leader has seen the promotion, and writes its configuration to disk. */
  observer: Partial<Record<'chosen' | 'promoted' | 'saved', (failover: Failover) => void>> | undefined;
  onPublish: ((channel: string) => void) | undefined;
  /** Called when the node that was promoted last becomes a replica. */
  onDemotion: ((master: string) => void) | undefined;
  readonly #triggeredFaults: TriggeredFault[] = [];
  #faultsCleared = false;

  constructor(setup: Setup, timings: Timings, seed: number, withTrace: boolean) {
    this.setup = setup;
    this.timings = timings;
    this.random = new Random(seed);
    this.network = new Network(this.clock, this.random.fork(), setup.geography);
    this.trace = withTrace ? new Trace(this.clock) : undefined;
    const nodes = ['A', 'B', 'C', 'D', 'E'].slice(0, setup.nodes + (setup.hasBackup ? 1 : 0));
    const sentinels = ['s1', 's2', 's3', 's4', 's5'].slice(0, setup.sentinels);
    const priorityOf = (i: number): number | undefined => (i < setup.nodes ? setup.priorities?.[i - 1] : 0);
    this.nodes = nodes.map((name, i) => new RedisNode(this, name, priorityOf(i), setup.lagsMs?.[i]));
    this.backup = this.nodes[setup.nodes];
    for (const replica of this.nodes.slice(1)) replica.startAsReplicaOf(this.node('A'));
    this.sentinels = sentinels.map(
      (name, i) => new Sentinel(this, name, setup.sharesHosts ? nodes[i] : undefined),
    );
    for (const sentinel of this.sentinels) {
      sentinel.know(nodes, sentinels);
      const infoAgeMs = this.random.between(0, timings.infoMs);
      for (const monitored of sentinel.nodes.values()) monitored.startAsKnown(infoAgeMs);
    }
    if (setup.writeEveryMs)
      this.clock.every(setup.writeEveryMs, () => this.nodes.forEach((node) => node.write()));
  }

  node(name: string): RedisNode {
    return this.nodes.find((node) => node.name === name) ?? assert.fail(`no node ${name}`);
  }

  sentinel(name: string): Sentinel {
    return this.sentinels.find((sentinel) => sentinel.name === name) ?? assert.fail(`no sentinel ${name}`);
  }

  /** The masters that the sentinels with the highest config epoch name. There can be two after `SENTINEL RESET`. */
  newestMasters(): string[] {
    const highest = Math.max(...this.sentinels.map(({ configEpoch }) => configEpoch));
    const newest = this.sentinels.filter(({ configEpoch }) => configEpoch === highest);
    return [...new Set(newest.map(({ namedMaster }) => namedMaster))];
  }

  /** Injects a fault once, at the next event on its channel. */
  addTrigger(fault: TriggeredFault): void {
    this.#triggeredFaults.push(fault);
  }

  /** Called for each event that a sentinel publishes. */
  onEvent(sentinel: Sentinel, channel: string): void {
    this.onPublish?.(channel);
    const index = this.#triggeredFaults.findIndex((fault) => fault.channel === channel);
    const [fault] = index < 0 ? [] : this.#triggeredFaults.splice(index, 1);
    if (fault === undefined) return;
    this.clock.after(this.random.between(0, 30), () => {
      if (!this.#faultsCleared) fault.inject(sentinel);
    });
  }

  /** Restarts all servers and repairs the network. */
  clearFaults(): void {
    this.#faultsCleared = true;
    this.#triggeredFaults.length = 0;
    this.network.heal();
    this.network.faults.end('');
    this.misrouted.clear();
    for (const server of [...this.nodes, ...this.sentinels]) server.revive();
    this.trace?.log('-', 'the faults stop');
  }

  /** The master that all sentinels report, if it has that role and no failover is in progress. */
  agreedMaster(): string | undefined {
    const [first, ...others] = this.sentinels;
    const master = first?.master;
    if (master === undefined || !this.node(master).isMaster) return undefined;
    if ([first, ...others].some((one) => one?.failover || one?.namedMaster !== master)) return undefined;
    return master;
  }

  /**
   * Simulates an operator who configures the same master everywhere. Sentinels cannot agree by themselves if their
   * epochs are equal, or if a demoted master has no replica.
   */
  repair(): void {
    const [first] = [...this.sentinels].sort((a, b) => b.configEpoch - a.configEpoch);
    const master = first?.master ?? 'A';
    this.reconfiguredAt.push(this.clock.now);
    this.trace?.log('operator', `${masterName} is ${master}: REPLICAOF, SENTINEL REMOVE and MONITOR`);
    for (const node of this.nodes) node.replicate(node.name === master ? undefined : master);
    for (const sentinel of this.sentinels) sentinel.reset(master);
  }
}
