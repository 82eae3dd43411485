import { majorityOf } from '../../src/topology/state/consensus.ts';
import type { Deployment } from './deployment.ts';
import { client } from './network.ts';
import type { Sentinel } from './sentinel.ts';
import type { RedisNode } from './redis-node.ts';

/** The traffic of `forMs`, which a node has acknowledged at once. It is longer than one sample if it was queued. */
interface Write {
  readonly node: RedisNode;
  readonly at: number;
  readonly forMs: number;
  /** The node's data before this write. */
  readonly previous: Write | undefined;
}

export const sampleMs = 20;

/** The reference client has no latency. A real one needs an event and a query to learn what the sentinels know. */
export const toleranceMs = 60;

/**
 * Sends steady traffic where the resolver directs it, and compares that with a reference client. The reference client
 * uses the master of the sentinels' majority, and connects once that majority reaches the node. Like ioredis, it connects
 * only through a sentinel: while it reaches none, it can only keep the connection that it has.
 */
export class Traffic {
  readonly #world: Deployment;
  readonly #data = new Map<string, Write | undefined>();
  /** The writes to a node that the reference client did not use at that time. */
  #onlyOurs: Write[] = [];
  #queuedMs = 0;
  #majorityMaster = 'A';
  #isConnected = true;
  readonly #referenceUsedAt = new Map<RedisNode, number>();

  constructor(world: Deployment) {
    this.#world = world;
  }

  /** Adds `sampleMs` of traffic, which is queued unless `target` accepts it. */
  send(target: string | undefined): void {
    this.#queuedMs += sampleMs;
    const node = target === undefined ? undefined : this.#world.node(target);
    if (node?.state !== 'up' || !node.isMaster || !this.#world.network.isOpen(client, node.name)) return;
    const write = { node, at: node.now, forMs: this.#queuedMs, previous: this.#data.get(node.name) };
    this.#data.set(node.name, write);
    this.#queuedMs = 0;
    if (!this.#isShared(write)) this.#onlyOurs.push(write);
  }

  /** Replicates the data, and moves the reference client. */
  update(): void {
    for (const replica of this.#world.nodes) {
      const master = replica.of === undefined ? undefined : this.#world.node(replica.of);
      if (master?.state === 'up' && replica.state === 'up' && replica.reaches(master))
        this.#data.set(replica.name, this.#data.get(master.name));
    }
    this.#moveReference();
  }

  /** The duration of the traffic that only our client has sent to its node, and that `master` lacks. */
  lostMs(master: string): number {
    const lost = new Set(this.#onlyOurs);
    for (let write = this.#data.get(master); write; write = write.previous) lost.delete(write);
    return [...lost].reduce((sum, { forMs }) => sum + forMs, 0);
  }

  #moveReference(): void {
    const { sentinels, nodes, clock, network } = this.#world;
    const running = sentinels.filter(({ state }) => state === 'up');
    const isMajority = (test: (sentinel: Sentinel) => boolean): boolean =>
      running.filter(test).length >= majorityOf(running.length);
    const before = this.#world.node(this.#majorityMaster);
    const canAsk = running.some(({ name }) => network.isOpen(client, name));
    const node = nodes.find(({ name }) => canAsk && isMajority((one) => one.namedMaster === name)) ?? before;
    this.#majorityMaster = node.name;
    this.#isConnected =
      canAsk || (this.#isConnected && node.state !== 'down' && network.isOpen(client, node.name));
    if (!this.#isConnected) return;
    const hasReturned = node === before && (this.#referenceUsedAt.get(node) ?? 0) < node.since;
    if (node.state !== 'up' && node === before) return;
    if (hasReturned && !isMajority((one) => one.watch(node.name).isResponsive)) return;
    this.#referenceUsedAt.set(node, clock.now);
    this.#onlyOurs = this.#onlyOurs.filter((write) => !this.#isShared(write));
  }

  #isShared({ node, at }: Write): boolean {
    return Math.abs(at - (this.#referenceUsedAt.get(node) ?? -Infinity)) <= toleranceMs;
  }
}
