import { majorityOf } from '../../../packages/core/src/topology/state/consensus.ts';
import type { Deployment } from '../servers/deployment.ts';
import { client } from '../base/network.ts';
import type { RedisNode, Run } from '../servers/redis-node.ts';
import type { Sentinel } from '../servers/sentinel.ts';

const sampleMs = 20;

/** The reference client has no latency. A real one needs an event and a query to learn what the sentinels know. */
export const toleranceMs = 60;

/**
 * Shows which writes any client would lose. It uses the master of the sentinels' majority, and connects once that majority
 * reaches the node. Like ioredis, it connects only through a sentinel: while it reaches none, it can only keep the
 * connection that it has.
 */
export class ReferenceClient {
  readonly #world: Deployment;
  #majorityMaster = 'A';
  #isConnected = true;
  readonly #uses: { readonly node: RedisNode; readonly from: number; to: number }[] = [];
  /** The master of the sentinels' majority at each sample, even if the client reached no sentinel. */
  readonly #named: { readonly node: RedisNode | undefined; readonly at: number }[] = [];

  constructor(world: Deployment) {
    this.#world = world;
    world.clock.every(sampleMs, () => this.#update());
  }

  /** Whether it used the same node at the same time. Every client has commands in flight when a node freezes. */
  shares({ node, at, wasUnread }: Run): boolean {
    return (
      wasUnread ||
      this.#uses.some(
        (use) => use.node === node && at >= use.from - toleranceMs && at <= use.to + toleranceMs,
      )
    );
  }

  /** Whether the majority named the node at the time of the write, or just before it. */
  wasNamed(run: Run): boolean {
    return this.#named.some(
      ({ node, at }) => node === run.node && at <= run.at && run.at <= at + toleranceMs,
    );
  }

  #update(): void {
    const { sentinels, nodes, clock, network } = this.#world;
    const running = sentinels.filter(({ state }) => state === 'up');
    const isMajority = (test: (sentinel: Sentinel) => boolean): boolean =>
      running.filter(test).length >= majorityOf(running.length);
    const before = this.#world.node(this.#majorityMaster);
    const canAsk = running.some(({ name }) => network.isOpen(client, name));
    const named = nodes.find(({ name }) => isMajority((one) => one.namedMaster === name));
    this.#named.push({ node: named, at: clock.now });
    const node = canAsk && named ? named : before;
    this.#majorityMaster = node.name;
    this.#isConnected =
      canAsk || (this.#isConnected && node.state !== 'down' && network.isOpen(client, node.name));
    if (!this.#isConnected) return;
    const last = this.#uses.findLast((use) => use.node === node);
    const hasReturned = node === before && (last?.to ?? 0) < node.since;
    if (node.state !== 'up' && node === before) return;
    if (hasReturned && !isMajority((one) => one.nodes.get(node.name)?.isResponsive === true)) return;
    if (last && clock.now - last.to < 2 * sampleMs) last.to = clock.now;
    else this.#uses.push({ node, from: clock.now, to: clock.now });
  }
}
